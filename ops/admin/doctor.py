"""`./qiaotou doctor`: diagnoses problems of the machine and the cell, and suggests fixes."""

import os
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import UTC, datetime, timedelta
from pathlib import Path

import msgspec
import psycopg

from chassis.health import INBOX_STATE
from contracts.streams import STREAMS
from gateway.identity.provider import IdentityProvider
from ops import interpreter
from ops.admin import public_address
from ops.admin.calendar import CellCalendar
from ops.cell import SERVICES, Cell
from ops.cell_file import read_last_environment
from ops.errors import OperatorError
from ops.failures import describe
from ops.parked.message import format_duration
from ops.parked.unhandled import open_unhandled_messages
from ops.ports import is_free
from ops.program import CELL_VARIABLE, find_processes
from ops.runtime.delivery import find_problems, read_environment, read_settings
from ops.runtime.identity import read_provider
from ops.runtime.mode import PRODUCTION
from ops.runtime.status import OK, list_components
from ops.runtime.supervision import Supervisor
from ops.servers import broker_tls, debian
from ops.servers.servers import Servers
from services.dispatch.responsibility.matrix import SANDBOX

GOOD, WARN, BAD = "good", "warn", "bad"
_GIB = 2**30
_MIN_DISK_GIB, _MIN_MEMORY_GIB = 2, 1.5
_OUTBOX = (
    "SELECT count(*), coalesce(extract(epoch FROM clock_timestamp() - min(created_at)), 0) "
    "FROM outbox WHERE sent_at IS NULL"
)
_SLOW_OUTBOX_S = 10
_RENEW_WITHIN = timedelta(days=14)


class Finding(msgspec.Struct, frozen=True):
    """The result of one check, with advice if the check found a problem."""

    verdict: str
    about: str
    text: str


def examine_machine(folder: Path) -> list[Finding]:
    """Check the machine before a cell is started in this folder."""
    there = next(each for each in folder.absolute().parents if each.exists())
    cell = Finding(GOOD, "cell", f"there is none in {folder}; ./qiaotou up starts one")
    return [*_check_machine(lambda: _check_free_space([there])), cell]


def examine(cell: Cell) -> list[Finding]:
    """Check the machine and, as far as possible, the cell."""
    found = _check_machine(lambda: check_disk(cell))
    try:
        running = Supervisor(cell).is_running()
        # `extend` keeps the findings that came before an error.
        found.extend(_check_running_cell(cell) if running else _check_stopped_cell(cell))
    except Exception as error:  # noqa: BLE001 - whatever is broken is a finding
        found.append(Finding(BAD, "cell", describe(error)))
    return found


def _check_machine(disk: Callable[[], Finding]) -> list[Finding]:
    checks = {"Python": _check_python, "disk": disk, "memory": _check_memory, "packages": _check_packages}
    return [_run_check(about, check) for about, check in checks.items()]


def _check_python() -> Finding:
    version = sys.version.split()[0]
    if not interpreter.is_supported():
        return Finding(BAD, "Python", f"{version}; 3.11 to 3.14 are tested")
    if not interpreter.is_optimized():
        text = f"{version}, built without optimizations, so everything is slower"
        return Finding(
            WARN, "Python", f"{text}; install your distribution's, remove .venv and run ./qiaotou up"
        )
    return Finding(GOOD, "Python", version)


def check_disk(cell: Cell) -> Finding:
    """Check the free space of the cell's folder and of its servers' data, and report the lower."""
    return _check_free_space(
        [each for each in (cell.folder, (cell.folder / "elsewhere").resolve()) if each.exists()]
    )


def _check_free_space(folders: Iterable[Path]) -> Finding:
    bytes_free, folder = min((shutil.disk_usage(each).free, each) for each in folders)
    free = bytes_free / _GIB
    text = f"{free:.1f} GiB free at {folder}"
    if free < _MIN_DISK_GIB:
        return Finding(BAD, "disk", f"{text}; below 0.2 GiB the broker accepts no messages: free some space")
    return Finding(GOOD, "disk", text)


def _check_memory() -> Finding:
    with open("/proc/meminfo", encoding="ascii") as file:  # noqa: PTH123
        facts = dict(line.split(":") for line in file)
    free = int(facts["MemAvailable"].split()[0]) * 1024 / _GIB
    verdict = GOOD if free > _MIN_MEMORY_GIB else WARN
    return Finding(verdict, "memory", f"{free:.1f} GiB available; a cell needs about 1 GiB")


def _check_packages() -> Finding:
    if absent := debian.find_missing(broker=True, database=True):
        text = f"not installed: {', '.join(absent)}; ./qiaotou up installs them where it may"
        return Finding(WARN, "packages", text)
    if without := debian.find_missing_optional():
        return Finding(WARN, "packages", "; ".join(without.values()))
    unneeded = "".join(f". {advice}" for advice in debian.find_missing_prometheus().values())
    return Finding(GOOD, "packages", f"RabbitMQ, libmagic and ffmpeg are installed{unneeded}")


def _check_stopped_cell(cell: Cell) -> Iterator[Finding]:
    yield _check_secrets(cell)
    yield Finding(GOOD, "cell", f"{cell.folder} is not running; ./qiaotou up starts it")
    if left := find_processes(cell.folder):
        pids = ", ".join(map(str, sorted(left)))
        yield Finding(WARN, "processes", f"{pids} survived a crash; ./qiaotou down ends them")
    if taken := [f"{name} {port}" for name, port in cell.ports.items() if not is_free(port)]:
        text = f"used by other programs: {', '.join(taken)}; ./qiaotou up"
        if cell.mode == PRODUCTION and not is_free(cell.ports["gateway"]):
            yield Finding(BAD, "ports", f"{text} needs the gateway's, or another one with --port")
        else:
            yield Finding(WARN, "ports", f"{text} chooses new ones")


def _check_secrets(cell: Cell) -> Finding:
    try:
        return Finding(GOOD, "secrets", f"{len(cell.secrets())} are known")
    except OperatorError as error:
        return Finding(BAD, "secrets", str(error))


def _check_running_cell(cell: Cell) -> Iterator[Finding]:
    servers, found = Servers(cell), list_components(cell)
    for each in found:
        if each.state == OK:
            yield Finding(GOOD, each.name, each.address)
        else:
            advice = f"{each.state} {each.detail}; see {cell.logs / each.name}.log"
            yield Finding(BAD, each.name, advice)
    if (started_in := read_last_environment(cell.folder).get(CELL_VARIABLE)) not in {None, str(cell.folder)}:
        yield Finding(BAD, "cell", f"was moved from {started_in} while running; ./qiaotou down, then up")
    yield _run_check("public address", lambda: check_public_address(cell, os.environ))
    yield _run_check("broker users", lambda: _check_broker_users(servers))
    if servers.rabbitmq is not None:
        yield _run_check("broker TLS", lambda: check_broker_listener(cell))
    yield _run_check(
        "dead letters", lambda: check_dead_letters(open_unhandled_messages(cell).count_dead_letters())
    )
    yield _run_check(
        "identity provider", lambda: check_identity_provider(_read_process_environment(cell, "gateway"))
    )
    if any(each.name == "postgres" and each.state != OK for each in found):
        yield Finding(WARN, "other checks", "need the database; run ./qiaotou doctor again once it responds")
        return
    yield _run_check("working days", lambda: check_calendar(CellCalendar(servers.databases), mode=cell.mode))
    yield _run_check("messages to people", lambda: check_delivery(cell, servers))
    for service in SERVICES:
        yield _run_check(f"{service} lag", lambda service=service: _check_lag(servers, service))  # type: ignore[misc]


def _run_check(about: str, check: Callable[[], Finding]) -> Finding:
    try:
        return check()
    except Exception as error:  # noqa: BLE001 - whatever is broken is a finding
        return Finding(BAD, about, describe(error))


def check_public_address(cell: Cell, environ: Mapping[str, str]) -> Finding:
    """Check that the gateway answers at the public address in `environ`."""
    about, url = "public address", environ.get("QIAOTOU_PUBLIC_URL")
    if not url:
        verdict = WARN if cell.mode == PRODUCTION else GOOD
        return Finding(verdict, about, "not set: ./qiaotou settings set QIAOTOU_PUBLIC_URL=https://…")
    # Only a warning: many networks do not let a server reach its own public address.
    if problem := public_address.find_problem(url, port=cell.ports["gateway"]):
        return Finding(WARN, about, f"{url} {problem}")
    return Finding(GOOD, about, f"{url} answers")


def _check_broker_users(servers: Servers) -> Finding:
    servers.broker.check_departments()
    return Finding(GOOD, "broker users", "every department has its topic permissions")


def check_broker_listener(cell: Cell) -> Finding:
    """Check the certificate that departments on other machines are shown."""
    about, listener = "broker TLS", broker_tls.read_listener(os.environ)
    if listener is None:
        return Finding(GOOD, about, "off; ./qiaotou department open admits departments on other machines")
    advice = "run ./qiaotou department open" + (" --certificate FILE --key FILE" if listener.supplied else "")
    try:
        until = listener.probe(cell)
    except OSError as error:
        return Finding(BAD, about, f"{listener.url}: {error}; {advice}")
    text = f"{listener.url}, certificate valid until {until:%Y-%m-%d}"
    if until - datetime.now(UTC) < _RENEW_WITHIN:
        return Finding(WARN, about, f"{text}; {advice}")
    return Finding(GOOD, about, text)


def check_delivery(cell: Cell, servers: Servers) -> Finding:
    """Check that codes and invitations can be sent, and whether recent ones were."""
    environ = _read_process_environment(cell, "registry")
    about, settings = "messages to people", read_settings(environ)
    missing = [
        name for name, given in (("text messages", settings.sms), ("e-mail", settings.email)) if not given
    ]
    if found := list(find_problems(environ, servers.databases.url("registry"))):
        return Finding(WARN, about, f"{'; '.join(found)}: see docs/operator/delivery.md")
    if missing:
        verdict = WARN if cell.mode == "production" else GOOD
        return Finding(verdict, about, f"{' and '.join(missing)} not set up: see docs/operator/delivery.md")
    return Finding(GOOD, about, "provider and mail server accept the settings")


def check_identity_provider(environ: Mapping[str, str]) -> Finding:
    """Check that the identity provider configured in `environ`, if any, responds."""
    about, settings = "identity provider", read_provider(environ)
    if settings is None:
        return Finding(GOOD, about, "not set up: staff sign in with passwords")
    if problem := IdentityProvider(settings).problem():
        return Finding(WARN, about, f"{settings.issuer}: {problem}; see docs/operator/sign-in.md")
    return Finding(GOOD, about, f"{settings.issuer} answers")


def _read_process_environment(cell: Cell, process: str) -> dict[str, str]:
    return read_environment(Supervisor(cell).processes()[process].pid)


def check_calendar(calendar: CellCalendar, *, mode: str) -> Finding:
    """Check that every service has the calendar, and in production that the years needed are published."""
    years = calendar.years()
    published = _format_year_ranges(each.year for each in years if not each.provisional)
    provisional = _format_year_ranges(each.year for each in years if each.provisional)
    text = f"{published} published, {provisional} provisional"
    if mode == PRODUCTION and (missing := calendar.list_missing_years()):
        advice = "./qiaotou calendar load, with --file where chinesecalendar does not have it yet"
        return Finding(
            WARN, "working days", f"{text}; {_format_year_ranges(missing)} is needed now: {advice}"
        )
    if behind := calendar.find_outdated_years():
        late = ", ".join(f"{service} {_format_year_ranges(each)}" for service, each in behind.items())
        return Finding(WARN, "working days", f"{text}; not received yet: {late}")
    return Finding(GOOD, "working days", text)


def _format_year_ranges(years: Iterable[int]) -> str:
    """Format years as ranges, such as `2004-2026, 2028`, or `none`."""
    spans: list[list[int]] = []
    for year in sorted(years):
        if spans and spans[-1][-1] == year - 1:
            spans[-1].append(year)
        else:
            spans.append([year])
    return ", ".join(f"{span[0]}-{span[-1]}" if len(span) > 1 else str(span[0]) for span in spans) or "none"


def check_dead_letters(found: dict[str, int]) -> Finding:
    """Check for dead letters outside the sandbox; `found` is their number by department."""
    found = {code: number for code, number in found.items() if code != SANDBOX}
    if not found:
        return Finding(GOOD, "dead letters", "none")
    text = ", ".join(f"{number} of {code}" for code, number in found.items())
    return Finding(WARN, "dead letters", f"{text}; ./qiaotou parked list")


def _check_lag(servers: Servers, service: str) -> Finding:
    about = f"{service} lag"
    with psycopg.connect(servers.databases.url(service), connect_timeout=5) as connection:
        connection.execute("SET LOCAL lock_timeout = '5s'")
        unsent, oldest_s = connection.execute(_OUTBOX).fetchone() or (0, 0)
        state = connection.execute(INBOX_STATE.encode()).fetchone() or (0,) * 5
    waiting, parked, parked_s, held, held_s = state
    text = f"{unsent} unsent, {waiting} waiting, {parked} parked"
    if oldest_s > _SLOW_OUTBOX_S:
        return Finding(BAD, about, f"{text}; the oldest unsent for {oldest_s:.0f} s: see the relay's log")
    if parked and service in STREAMS:
        text += f", the oldest for {format_duration(timedelta(seconds=parked_s))}"
        if held:
            text += f"; {held} held up, up to {format_duration(timedelta(seconds=held_s))}"
        return Finding(WARN, about, f"{text}; ./qiaotou parked list")
    return Finding(GOOD, about, text)
