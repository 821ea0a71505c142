"""`./qiaotou doctor`: the alerts of a cell, and whether the machine and the cell are set up properly.

What can go wrong while a cell runs belongs in `gateway/operations/checks.yml`, so that it is mailed too.
"""

import os
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

import msgspec

from chassis.local_time import SHANGHAI
from gateway.identity.provider import IdentityProvider
from gateway.operations.answers import Operations, Urgency
from gateway.operations.rules import CHECKS, read_rules
from gateway.operations.words import ALERTS
from ops import interpreter
from ops.admin.calendar import CellCalendar
from ops.cell import Cell
from ops.cell_file import read_last_environment
from ops.errors import OperatorError
from ops.failures import describe
from ops.parked.unhandled import open_unhandled_messages
from ops.ports import is_free
from ops.program import CELL_VARIABLE, find_processes
from ops.runtime.backup_schedule import get_failure_file
from ops.runtime.delivery import find_problems, read_environment, read_settings
from ops.runtime.identity import read_provider
from ops.runtime.mode import PRODUCTION, refuse_missing_production
from ops.runtime.problems import read_state, read_stopped_state
from ops.runtime.status import OK, Component, list_components
from ops.runtime.supervision import Supervisor
from ops.servers import broker_tls, debian
from ops.servers.servers import Servers
from services.dispatch.responsibility.matrix import SANDBOX
from services.registry.messaging.delivery.settings import CARRIERS_TEXTS_A_DAY, TEXTS_A_DAY

GOOD, WARN, BAD = "good", "warn", "bad"
_GIB = 2**30
_MIN_MEMORY_GIB = 1.5
_NOT_CHECKED = (
    "这项检查没有通过。请排除上面写的原因，再运行 ./qiaotou doctor。各种故障见 docs/runbook/README.zh-CN.md。"
)


class Finding(msgspec.Struct, frozen=True):
    """The result of one check. If it has found a problem, `text` and `zh` say what to do."""

    verdict: str
    about: str
    text: str
    zh: str = ""


class Report(msgspec.Struct, kw_only=True):
    """All that was found. `state` has the alerts; `components` is empty unless the cell runs."""

    findings: list[Finding]
    components: Sequence[Component] = ()
    state: Operations | None = None

    @property
    def is_bad(self) -> bool:
        """Whether something has to be repaired at once."""
        problems = self.state.problems if self.state else ()
        return (
            any(each.verdict == BAD for each in self.findings)
            or any(each.state != OK for each in self.components)
            or any(each.urgency is Urgency.URGENT for each in problems)
        )


def examine_machine(folder: Path) -> Report:
    """Check the machine before a cell is started in this folder."""
    there = next(each for each in folder.absolute().parents if each.exists())
    cell = Finding(GOOD, "cell", f"there is none in {folder}; ./qiaotou up starts one")
    try:
        refuse_missing_production(folder)
    except OperatorError as error:
        cell = Finding(BAD, "cell", str(error))
    return Report(findings=[*_check_machine(lambda: _check_free_space([there])), cell])


def examine(cell: Cell) -> Report:
    """Check the machine and, as far as possible, the cell."""
    report = Report(findings=_check_machine(lambda: check_disk(cell)))
    try:
        report.findings.extend(_check_backup(cell))
        # `extend` keeps the findings that came before an error.
        if Supervisor(cell).is_running():
            report.components = list_components(cell)
            report.findings.extend(_check_running_cell(cell, report.components))
            report.state = read_state(cell, report.components)
        else:
            report.findings.extend(_check_stopped_cell(cell))
            report.state = None if report.is_bad else read_stopped_state(cell)
    except Exception as error:  # noqa: BLE001 - whatever is broken is a finding
        report.findings.append(Finding(BAD, "cell", describe(error), _NOT_CHECKED))
    if report.state is not None:
        report.findings.extend(_list_dates(report.state))
    return report


def _check_backup(cell: Cell) -> Iterator[Finding]:
    """Yield a finding if the latest backup has failed. The alert alone would show only repeated failures."""
    with suppress(FileNotFoundError):
        reason = get_failure_file(cell).read_text(encoding="utf-8")
        yield Finding(
            BAD,
            "backup",
            f"has failed. {reason}",
            "最近一次备份失败了。见 docs/runbook/backup-old.zh-CN.md。",
        )


def _list_dates(state: Operations) -> Iterator[Finding]:
    """Yield the dates that the operations page shows, except those that an alert is about."""
    alerts = {each.alert for each in state.problems}
    if state.backed_up_at and "BackupFailing" not in alerts:
        yield Finding(GOOD, "last backup", f"{state.backed_up_at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}")
    if state.certificate_until and alerts.isdisjoint({"CertificateEnds", "CertificateUntrusted"}):
        yield Finding(GOOD, "certificate", f"valid until {state.certificate_until:%Y-%m-%d}")


def _check_machine(disk: Callable[[], Finding]) -> list[Finding]:
    checks = {"Python": _check_python, "disk": disk, "memory": _check_memory, "packages": _check_packages}
    return [_run_check(about, check) for about, check in checks.items()]


def _check_python() -> Finding:
    version = sys.version.split()[0]
    if not interpreter.is_supported():
        return Finding(BAD, "Python", f"{version}; 3.14 or 3.15 is needed", "请改用 Python 3.14。")
    if not interpreter.is_optimized():
        text = f"{version}, built without optimizations, so everything is slower"
        return Finding(
            WARN,
            "Python",
            f"{text}; install your distribution's, remove .venv and run ./qiaotou up",
            "这个 Python 没有优化，运行较慢。请安装系统自带的 Python，删除 .venv，再运行 ./qiaotou up。",
        )
    return Finding(GOOD, "Python", version)


def check_disk(cell: Cell) -> Finding:
    """Check the free space of the cell's folder and of its servers' data, and report the lower."""
    return _check_free_space(
        [each for each in (cell.folder, (cell.folder / "elsewhere").resolve()) if each.exists()]
    )


def _check_free_space(folders: Iterable[Path]) -> Finding:
    bytes_free, folder = min((shutil.disk_usage(each).free, each) for each in folders)
    text = f"{bytes_free / _GIB:.1f} GiB free at {folder}"
    rule = read_rules(CHECKS)["DiskLow"]
    if rule.is_crossed_by(bytes_free):
        advice = ALERTS[rule.name].advice
        return Finding(
            BAD, "disk", f"{text}. {advice.en}", f"{advice.zh}见 docs/runbook/{rule.page}.zh-CN.md。"
        )
    return Finding(GOOD, "disk", text)


def _check_memory() -> Finding:
    with open("/proc/meminfo", encoding="ascii") as file:  # noqa: PTH123
        facts = dict(line.split(":") for line in file)
    free = int(facts["MemAvailable"].split()[0]) * 1024 / _GIB
    text = f"{free:.1f} GiB available; a cell needs about 1 GiB"
    if free > _MIN_MEMORY_GIB:
        return Finding(GOOD, "memory", text)
    return Finding(
        WARN,
        "memory",
        f"{text}: add some, or stop other programs",
        "内存不多了。请增加内存，或停掉别的程序。",
    )


def _check_packages() -> Finding:
    if absent := debian.find_missing(broker=True, database=True):
        text = f"not installed: {', '.join(absent)}; ./qiaotou up installs them where it may"
        return Finding(WARN, "packages", text, "缺少上面的软件包。有权限时，./qiaotou up 会安装它们。")
    if without := debian.find_missing_optional():
        return Finding(
            WARN, "packages", "; ".join(without.values()), "缺少可选的软件包，请用上面的命令安装。"
        )
    unneeded = "".join(f". {advice}" for advice in debian.find_missing_prometheus().values())
    return Finding(GOOD, "packages", f"RabbitMQ, libmagic and ffmpeg are installed{unneeded}")


def _check_stopped_cell(cell: Cell) -> Iterator[Finding]:
    refuse_missing_production(cell.folder)
    yield _check_secrets(cell)
    yield Finding(GOOD, "cell", f"{cell.folder} is not running; ./qiaotou up starts it")
    if left := find_processes(cell.folder):
        pids = ", ".join(map(str, sorted(left)))
        yield Finding(
            WARN,
            "processes",
            f"{pids} survived a crash; ./qiaotou down ends them",
            "上次崩溃留下了这些进程，请运行 ./qiaotou down 结束它们。",
        )
    if taken := [f"{name} {port}" for name, port in cell.ports.items() if not is_free(port)]:
        text = f"used by other programs: {', '.join(taken)}; ./qiaotou up"
        if cell.mode == PRODUCTION and not is_free(cell.ports["gateway"]):
            yield Finding(
                BAD,
                "ports",
                f"{text} needs the gateway's, or another one with --port",
                "网页的端口被别的程序占用了。请停掉那个程序，或用 ./qiaotou up --port 换一个。",
            )
        else:
            yield Finding(
                WARN,
                "ports",
                f"{text} chooses new ones",
                "这些端口被别的程序占用了，./qiaotou up 会另选端口。",
            )


def _check_secrets(cell: Cell) -> Finding:
    try:
        return Finding(GOOD, "secrets", f"{len(cell.secrets.read_all())} are known")
    except OperatorError as error:
        return Finding(
            BAD, "secrets", str(error), "密钥读不出来。请用它的副本恢复：./qiaotou restore --keys 文件。"
        )


def _check_running_cell(cell: Cell, components: Sequence[Component]) -> Iterator[Finding]:
    servers = Servers(cell)
    if (started_in := read_last_environment(cell.folder).get(CELL_VARIABLE)) not in {None, str(cell.folder)}:
        text = f"was moved from {started_in} while running; ./qiaotou down, then up"
        yield Finding(BAD, "cell", text, "数据目录在运行时被移动了。请先 ./qiaotou down，再 ./qiaotou up。")
    if cell.mode == PRODUCTION and not cell.is_trial and not os.environ.get("QIAOTOU_PUBLIC_URL"):
        command = "./qiaotou settings set QIAOTOU_PUBLIC_URL=https://…"
        yield Finding(WARN, "public address", f"not set: {command}", f"还没有设置网站地址：{command}")
    yield _run_check("broker users", lambda: _check_broker_users(servers))
    if servers.rabbitmq is not None:
        yield _run_check("broker TLS", lambda: check_broker_listener(cell))
    else:
        # The gateway has no metrics of an external broker.
        yield _run_check(
            "dead letters", lambda: check_dead_letters(open_unhandled_messages(cell).count_dead_letters())
        )
    running = {each.name for each in components if each.pid}
    if "gateway" in running:
        yield _run_check(
            "identity provider", lambda: check_identity_provider(_read_process_environment(cell, "gateway"))
        )
    if any(each.name == "postgres" and each.state != OK for each in components):
        text = "need the database; run ./qiaotou doctor again once it responds"
        yield Finding(
            WARN, "other checks", text, "其余检查要用数据库。数据库恢复后，请再运行 ./qiaotou doctor。"
        )
        return
    yield _run_check("working days", lambda: check_calendar(CellCalendar(servers.databases)))
    if "registry" in running and not cell.is_trial:
        yield _run_check("messages to people", lambda: check_delivery(cell, servers))


def _run_check(about: str, check: Callable[[], Finding]) -> Finding:
    try:
        return check()
    except Exception as error:  # noqa: BLE001 - whatever is broken is a finding
        return Finding(BAD, about, describe(error), _NOT_CHECKED)


def _check_broker_users(servers: Servers) -> Finding:
    servers.broker.check_departments()
    return Finding(GOOD, "broker users", "every department has its topic permissions")


def check_broker_listener(cell: Cell) -> Finding:
    """Check that departments on other machines can connect."""
    about = "broker TLS"
    listener = broker_tls.read_listener(os.environ)
    if listener is None:
        return Finding(GOOD, about, "off; ./qiaotou department open admits departments on other machines")
    command = "./qiaotou department open" + (" --certificate FILE --key FILE" if listener.supplied else "")
    try:
        until = listener.probe(cell)
    except OSError as error:
        zh = f"别的机器上的部门软件连不上。请运行 {command}"
        return Finding(BAD, about, f"{listener.url}: {error}; run {command}", zh)
    return Finding(GOOD, about, f"{listener.url}, certificate valid until {until:%Y-%m-%d}")


def check_delivery(cell: Cell, servers: Servers) -> Finding:
    """Check that codes and invitations can be sent, and whether recent ones were."""
    environ = _read_process_environment(cell, "registry")
    about = "messages to people"
    settings = read_settings(environ)
    missing = [
        name for name, given in (("text messages", settings.sms), ("e-mail", settings.email)) if not given
    ]
    found = list(find_problems(environ, servers.databases.url("registry")))
    if settings.sms is not None and (limit := settings.sms.texts_a_day) < CARRIERS_TEXTS_A_DAY:
        cause = (
            f"a number gets only {limit} texts a day, so a warning may be refused: raise the limit in the "
            f"provider's console to {CARRIERS_TEXTS_A_DAY} or more, and set {TEXTS_A_DAY} to it"
        )
        return Finding(
            BAD,
            about,
            f"{'; '.join((cause, *found))}: see docs/operator/delivery.md",
            f"每个号码每天只能收{limit}条短信，险情通知可能发不出去。请在服务商的控制台把发送频率限制调到"
            f"每天{CARRIERS_TEXTS_A_DAY}条或更多，再把 {TEXTS_A_DAY} 设为同一个数，并重启系统。",
        )
    if found:
        return Finding(
            WARN,
            about,
            f"{'; '.join(found)}: see docs/operator/delivery.md",
            "有消息发不出去。请按上面的原因检查账号、余额、模板和 IP 白名单，"
            "见 docs/runbook/deliveries-fail.zh-CN.md。",
        )
    if cell.is_trial:
        return Finding(GOOD, about, "none are sent: this is a trial copy")
    if missing:
        text = f"{' and '.join(missing)} not set up: see docs/operator/delivery.md"
        if cell.mode != PRODUCTION:
            return Finding(GOOD, about, text)
        return Finding(WARN, about, text, "短信或邮件还没有设置，见 docs/operator/going-live.zh-CN.md。")
    return Finding(GOOD, about, "provider and mail server accept the settings")


def check_identity_provider(environ: Mapping[str, str]) -> Finding:
    """Check that the identity provider configured in `environ`, if any, responds."""
    about = "identity provider"
    settings = read_provider(environ)
    if settings is None:
        return Finding(GOOD, about, "not set up: staff sign in with passwords")
    if problem := IdentityProvider(settings).problem():
        return Finding(
            WARN,
            about,
            f"{settings.issuer}: {problem}; see docs/operator/sign-in.md",
            "统一身份认证用不了。请检查它是否在运行，并核对 QIAOTOU_OIDC_ 开头的设置。",
        )
    return Finding(GOOD, about, f"{settings.issuer} answers")


def _read_process_environment(cell: Cell, process: str) -> dict[str, str]:
    return read_environment(Supervisor(cell).processes()[process].pid)


def check_calendar(calendar: CellCalendar) -> Finding:
    """Check that every service has the calendar."""
    years = calendar.years()
    published = _format_year_ranges(each.year for each in years if not each.provisional)
    provisional = _format_year_ranges(each.year for each in years if each.provisional)
    text = f"{published} published, {provisional} provisional"
    if behind := calendar.find_outdated_years():
        late = ", ".join(f"{service} {_format_year_ranges(each)}" for service, each in behind.items())
        return Finding(
            WARN,
            "working days",
            f"{text}; not received yet: {late}; see to the alerts",
            "有程序还没有收到日历。请先处理告警。",
        )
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
    zh = f"{ALERTS['DeadLetters'].advice.zh}见 docs/runbook/department-away.zh-CN.md。"
    return Finding(WARN, "dead letters", f"{text}; ./qiaotou parked list", zh)
