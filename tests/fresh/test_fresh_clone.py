"""What a newcomer does: clone, one command, look, stop. Without anything of this checkout's own."""

import json
import os
import shutil
import signal
import subprocess
import time
from collections import Counter
from collections.abc import Callable, Iterator
from datetime import datetime
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import requests

from chassis.local_time import add_months, to_local_day
from chassis.working_calendar import Calendar
from contracts.limits import EXCERPT_CHARACTERS
from demo.plans.history import plan_history
from demo.plans.last_days import plan_last_days
from demo.plans.moments import Moments
from services.registry.places import reference_data

pytestmark = pytest.mark.release

ROOT = Path(__file__).resolve().parents[2]
WITHIN_S = 120
RESIDENT = {"login": "resident", "password": "qiaotou-demo-2012"}
# A package client's own settings stay: they say where this machine's packages come from.
KEPT = ("PATH", "LANG", "TMPDIR")


@pytest.fixture(scope="module")
def clone(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    folder = tmp_path_factory.mktemp("fresh") / "桥头 系统"
    subprocess.run(["git", "clone", "--quiet", str(ROOT), str(folder)], check=True)
    yield folder
    _run(folder, "down")
    elsewhere = folder / "var" / "cell" / "elsewhere"
    if elsewhere.is_symlink():
        shutil.rmtree(elsewhere.resolve(), ignore_errors=True)
    shutil.rmtree(folder, ignore_errors=True)


def _environment(folder: Path) -> dict[str, str]:
    home = folder.parent / "home"
    home.mkdir(exist_ok=True)
    kept = {
        name: value
        for name, value in os.environ.items()
        if name in KEPT or name.startswith(("PIP_", "SSL_", "REQUESTS_"))
    }
    return {**kept, "HOME": str(home)}


def _run(folder: Path, *arguments: str, timeout_s: float = 1800) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        ["./qiaotou", *arguments],
        cwd=folder,
        env=_environment(folder),
        capture_output=True,
        text=True,
        check=False,
        timeout=timeout_s,
        stdin=subprocess.DEVNULL,
    )


def _kill_up_among_the_samples(folder: Path, name: str, entry: str) -> dict[str, str]:
    """Kill `up` as soon as the journal of this name has an entry, and return the journal."""
    journal = folder / "var" / "cell" / name
    with subprocess.Popen(
        ["./qiaotou", "up", "--detach"], cwd=folder, env=_environment(folder), start_new_session=True
    ) as process:
        while not (journal.exists() and entry in journal.read_text()):
            assert process.poll() is None
            time.sleep(0.05)
        os.killpg(process.pid, signal.SIGKILL)
    return dict(json.loads(journal.read_text()))


class Interruption(NamedTuple):
    """When the first `up` began: in monotonic seconds, and as the time from which its samples are planned."""

    began_s: float
    plan_began: datetime


@pytest.fixture(scope="module")
def interrupted(clone: Path) -> Interruption:
    """Downloads first, by themselves: what is promised is the time after them."""
    downloaded = _run(clone, "--help")
    assert downloaded.returncode == 0, downloaded.stderr
    began_s = time.monotonic()
    journal = _kill_up_among_the_samples(clone, "first-cases", ":dissatisfied")
    _kill_up_among_the_samples(clone, "first-day", "began:shops")
    return Interruption(began_s, datetime.fromisoformat(journal["began"]))


@pytest.fixture(scope="module")
def started(clone: Path, interrupted: Interruption) -> tuple[Path, float, str]:
    ran = _run(clone, "up", "--detach")
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    return clone, time.monotonic() - interrupted.began_s, ran.stdout


def test_up_ends_well_within_two_minutes(started: tuple[Path, float, str]) -> None:
    assert started[1] < WITHIN_S


def test_up_names_the_processes_and_the_logins(started: tuple[Path, float, str]) -> None:
    _, _, shown = started
    for word in ("postgres", "rabbitmq", "intake", "gateway", "dispatcher", "worker-c02-g02"):
        assert word in shown


def test_status_says_that_all_is_well(started: tuple[Path, float, str]) -> None:
    facts = _status(started[0])
    assert facts["ok"], facts
    assert {each["state"] for each in facts["components"]} == {"ok"}


def test_the_api_answers_where_status_says(started: tuple[Path, float, str]) -> None:
    answer = requests.get(f"{_status(started[0])['api']}/api/v1/healthz", timeout=60)
    assert answer.status_code == 200, answer.text


def test_a_killed_up_is_continued_without_losing_or_repeating_a_case(
    started: tuple[Path, float, str], interrupted: Interruption
) -> None:
    assert "The demo is open" in started[2]
    assert "That failed" not in started[2]
    get = _signed_in(started[0], "dispatcher")

    def items(path: str) -> Any:
        return get(path)["items"]

    pages = [get("/cases?limit=100")]
    while cursor := pages[-1]["next_cursor"]:
        pages.append(get(f"/cases?limit=100&cursor={cursor}"))
    cases = [each for page in pages for each in page["items"]]
    repeated = [
        text for text, count in Counter(each["excerpt"] for each in cases).items() for _ in range(1, count)
    ]
    # Three people apply for the same allowance.
    assert [text.partition("。")[0] for text in repeated] == ["申请高龄津贴"] * 2
    data = reference_data.read()
    moments = Moments.before(interrupted.plan_began, Calendar.of(data.years))
    planned = {
        turn.case.text[:EXCERPT_CHARACTERS]: turn.steps[-1] in ("satisfied", "spot", "archive")
        for turn in (*plan_last_days(moments, data), *plan_history(moments, data))
    }
    is_closed = {each["excerpt"]: each["state"] in ("closed", "archived") for each in cases}
    assert {text: is_closed.get(text) for text in planned} == planned
    assert items("/recurring-problems")
    lists = {"/city-tickets": 3, "/centre-supervisions": 1, "/desks/dangers": 0}
    assert {path: len(items(path)) for path in lists} == lists
    assert items("/desks/todos")
    assert any(each["picture"] for each in items("/nearby"))


def test_last_month_s_bulletin_has_no_empty_section(
    started: tuple[Path, float, str], interrupted: Interruption
) -> None:
    until = to_local_day(interrupted.plan_began).replace(day=1)
    get = _signed_in(started[0], "inspector")
    bulletin = get(f"/figures/bulletin?since={add_months(until, -1)}&until={until}")
    lists = ("sources", "ticket_sources", "ticket_kinds", "categories", "estates", "villages", "problems")
    sections = {name: bulletin[name] for name in lists} | {"overdue": bulletin["overdue"]["rows"]}
    sections |= {name: bulletin["units"][name]["rows"] for name in ("bureaus", "streets")}
    sections["before"] = bulletin["before"]["results"]["reported"]
    assert [name for name, content in sections.items() if not content] == []


def test_up_twice_starts_nothing_twice(started: tuple[Path, float, str]) -> None:
    before = [each["pid"] for each in _status(started[0])["components"]]
    again = _run(started[0], "up", "--detach")
    assert again.returncode == 0, again.stderr
    assert [each["pid"] for each in _status(started[0])["components"]] == before


def test_the_checkout_stays_clean(started: tuple[Path, float, str]) -> None:
    changed = subprocess.run(
        ["git", "status", "--porcelain"], cwd=started[0], capture_output=True, text=True, check=True
    )
    assert changed.stdout == ""


def test_down_leaves_no_process(started: tuple[Path, float, str]) -> None:
    pids = [each["pid"] for each in _status(started[0])["components"] if each["pid"]]
    ran = _run(started[0], "down")
    assert ran.returncode == 0, ran.stderr
    assert [pid for pid in pids if Path(f"/proc/{pid}").exists()] == []


def _signed_in(folder: Path, login: str) -> Callable[[str], Any]:
    """Return a function that gets a path of the API as somebody."""
    api = f"{_status(folder)['api']}/api/v1"
    token = requests.post(f"{api}/sessions", json=RESIDENT | {"login": login}, timeout=60).json()["token"]
    return lambda path: requests.get(
        api + path, headers={"Authorization": f"Bearer {token}"}, timeout=60
    ).json()


def _status(folder: Path) -> dict[str, Any]:
    facts: dict[str, Any] = json.loads(_run(folder, "status", "--json").stdout)
    return facts
