"""The article's reform in a running cell, while open cases are worked on."""

import threading
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime, timedelta
from itertools import count

import psycopg

from chassis.local_time import to_local_day
from demo.district.before_reform import LEADERS, NEW, OFFICE, OLD
from demo.http_client import RefusedError
from demo.reform import Reform
from demo.users import API, Users
from ops.department_list import DepartmentList
from ops.ports import LOOPBACK
from ops.waiting import wait_until
from tests.e2e.district import eventually
from tests.support import clock
from tests.support.cells import RunningCell, own_cell, start
from tests.support.waiting import looks
from tools.bench.participants import make_photo

GRIDS = [f"{code}-g{number:02}" for code in NEW for number in range(1, 11)]
THREADS, PATIENCE_S = 16, 240.0
SESSION_FOLLOWS_S = 15.0
OFFICER = "officer-cgj"
# A table that each service writes late in the transaction by which it follows the reform.
HELD = {
    "registry": "team",
    "governance": "committee_task",
    "intake": "case_words",
    "dispatch": "work_order_case",
}
WAITS = "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = to_regclass('{}')"


@contextmanager
def cell_before_reform() -> Iterator[Merger]:
    with own_cell("reform") as cell:
        DepartmentList(cell).begin_before_reform()
        running = start(cell, QIAOTOU_DUE_POLL_S="0.5")
        with closing(Users(LOOPBACK, cell.ports["gateway"], departments={}, retry_for_s=PATIENCE_S)) as users:
            yield Merger(running, users)


class Merger:
    """Everybody signs in before the reform, and nobody again."""

    def __init__(self, cell: RunningCell, users: Users) -> None:
        self.cell, self.users, self.reform = cell, users, Reform(users)
        self.get, self.post = self.reform.get, self.reform.post
        self.today = to_local_day(clock.now(cell))
        self.cases: dict[str, dict] = {}
        self.closed: dict = {}
        self._photos: dict[tuple[str, str], str] = {}
        self._worked = threading.Semaphore(0)

    def prepare(self, *, cases_a_grid: int) -> None:
        """Furnish the old units, close one case, and report others."""
        self.reform.furnish()
        for code in NEW:
            self.users.token(f"clerk-{code}")
        first = self._report(GRIDS[0], -1)
        self._work(first)
        self._visit(first, "chair-o01")
        self.closed = self.get("dispatcher", f"/cases/{first['case_id']}")
        with ThreadPoolExecutor(THREADS) as pool:
            reported = pool.map(self._report, GRIDS * cases_a_grid, count())
            self.cases = {each["case_id"]: each for each in reported}
        clock.drain(self.cell)
        self.reform.draft(self.today)

    def live_through_kills(self) -> None:
        """Record the elections after the first, and live through the reform while every process is killed."""
        self.reform.elect("committee", self.today, NEW[1:-1])
        self.reform.elect("representatives", self.today, NEW[1:])
        with ExitStack() as stack:
            locks: dict[str, psycopg.Connection] = {}

            def hold(service: str) -> None:
                locks[service] = stack.enter_context(psycopg.connect(self.cell.database(service)))
                locks[service].execute(f"LOCK {HELD[service]} IN SHARE MODE")

            def kill_in_the_middle(service: str) -> None:
                waits = WAITS.format(HELD[service])
                assert wait_until(lambda: self.rows(service, waits) != [(0,)], seconds=PATIENCE_S)
                self.cell.kill(service)
                locks[service].close()

            def kills() -> None:
                kill_in_the_middle("registry")
                self.cell.kill("relay")
                kill_in_the_middle("governance")
                hold("dispatch")
                kill_in_the_middle("intake")
                kill_in_the_middle("dispatch")
                for process in ("notify", "gateway", "live", "rabbitmq", "postgres"):
                    self.cell.kill(process)
                self.cell.wait_until_healthy()

            for service in ("registry", "governance", "intake"):
                hold(service)
            self._live_through(kills)

    def _live_through(self, meanwhile: Callable[[], None]) -> None:
        """Let the last committee be elected while the work is under way, then close every case."""
        with ThreadPoolExecutor(THREADS) as pool:
            working = [pool.submit(self._work, each) for each in self.cases.values()]
            for _ in range(len(self.cases) // 10):
                assert self._worked.acquire(timeout=PATIENCE_S)
            self.reform.elect("committee", self.today, NEW[-1:])
            meanwhile()
            self.reform.wait_until_in_force()
            for each in working:
                each.result()
            left = "SELECT count(*) FROM cases WHERE community LIKE 'o%' AND closed_at IS NULL"
            assert wait_until(lambda: self.rows("intake", left) == [(0,)], seconds=PATIENCE_S)
            list(pool.map(self._visit_as_new_clerk, self.cases.values()))
        clock.drain(self.cell, within_s=PATIENCE_S)

    def rows(self, service: str, query: str) -> list[tuple]:
        with psycopg.connect(self.cell.database(service)) as connection:
            return connection.execute(query).fetchall()

    def found(self, query: str) -> set[str]:
        ids, cursor = set(), ""
        while cursor is not None:
            page = self.get("dispatcher", f"/cases?limit=100&{query}{cursor and f'&cursor={cursor}'}")
            ids |= {each["case_id"] for each in page["items"]}
            cursor = page["next_cursor"]
        return ids

    def _photo(self, login: str, when: str) -> list[str]:
        if (login, when) not in self._photos:
            kept = self.users.client.upload(
                f"{API}/media", "lamp.jpg", make_photo(), token=self.users.token(login)
            )
            self._photos[login, when] = kept["media_id"]
        return [self._photos[login, when]]

    def _report(self, grid: str, number: int) -> dict:
        worker = f"worker-{grid}"
        said = {"text": f"第{number}号路灯不亮, 夜间行走不便。", "occurred_at": datetime.now(UTC).isoformat()}
        asked = {
            "grid": grid,
            "category": "0202",
            "channel": "app",
            "evidence": self._photo(worker, "before"),
        }
        case_id = self.post(worker, "/cases", asked | {"separate": True} | said)["case_id"]
        return self.get(worker, f"/cases/{case_id}")

    def _work(self, case: dict) -> None:
        path, worker = f"/cases/{case['case_id']}", f"worker-{case['grid']}"
        (order,) = eventually(lambda: self.get("dispatcher", f"{path}/orders")["items"], bool, PATIENCE_S)
        self.post(OFFICER, f"/department/orders/{order['order_id']}/signature", {})
        contact = {"at": datetime.now(UTC).isoformat(), "channel": "phone"}
        done = {
            "text": "已更换灯泡和镇流器, 路灯恢复正常。",
            "contact": contact,
            "evidence": self._photo(OFFICER, "after"),
        }
        self.post(OFFICER, f"/department/orders/{order['order_id']}/completion", done)
        assert wait_until(lambda: self.get(worker, path)["state"] == "answered", seconds=PATIENCE_S)
        self.post(worker, f"{path}/checks", {"evidence": self._photo(worker, "after")})
        self._worked.release()

    def _visit_as_new_clerk(self, case: dict) -> None:
        """A session learns of the reform within a few seconds."""
        for _ in looks(SESSION_FOLLOWS_S, every_s=0.5):
            try:
                return self._visit(case, f"clerk-{case['grid'][:3]}")
            except RefusedError as error:
                if error.code != "foreign_grid":
                    raise
        raise AssertionError(f"the clerk of {case['grid']} still works for the old community")

    def _visit(self, case: dict, clerk: str) -> None:
        self.post(
            clerk,
            f"/cases/{case['case_id']}/visits/satisfied",
            {"resolved": True, "score": 5, "channel": "phone"},
        )


def check_the_articles_figures(merger: Merger) -> None:
    effects = merger.get("resident", merger.reform.path)["effects"]
    before, after = (
        {each["code"]: each[when] for each in effects["units"] if each[when]} for when in ("before", "after")
    )

    def total(units: dict, name: str, codes=None) -> int:
        return sum(each[name] for code, each in units.items() if codes is None or code in codes)

    assert (set(before), set(after), total(before, "grids"), total(after, "grids")) == (
        {*OLD, OFFICE},
        set(NEW),
        50,
        50,
    )
    assert total(before, "staff") == total(after, "staff") + effects["staff_to_district"] == 105
    assert total(after, "staff") / 5 - total(before, "staff", OLD) / 7 == 9
    assert total(after, "activity_hundredths_m2") / 5 - total(before, "activity_hundredths_m2") / 7 == 400_00

    # What the record says is what the services hold.
    staff = Counter(
        each["community"] or "district" for each in merger.get("dispatcher", "/organisation/staff")["items"]
    )
    assert [staff[code] for code in (*NEW, *OLD, OFFICE)] == [20] * 5 + [0] * 8
    chart = {each["code"]: each for each in merger.get("resident", "/organisation")["items"]}
    names = [merger.get(each, "/me")["account"]["display_name"] for each in LEADERS]
    assert [chart[code]["secretary"] for code in NEW] == names
    assert sum(not each["street_office"] for each in chart.values()) == 38
    assert [(chart[code]["grids"], chart[code]["centre_hundredths_m2"] >= 100_00) for code in NEW] == [
        (10, True)
    ] * 5
    rooms = merger.get("resident", "/directory")["items"]
    assert {each["community"] for each in rooms} == set(NEW)
    assert (
        sum(each["premises"]["area_hundredths_m2"] for each in rooms)
        == total(before, "area_hundredths_m2")
        == 3600_00
    )

    moved = {
        each["community"]: each["before_fen"]
        for each in merger.get("dispatcher", f"{merger.reform.path}/preview")["funds"]
    }
    assert [moved[code] for code in OLD] == [50_000_00] * 7
    funds = merger.get("resident", "/funds")
    held = {each["community"]: each["balance_fen"] for each in funds["items"]}
    assert held == dict.fromkeys(NEW, 110_000_00) | dict.fromkeys((*OLD, OFFICE), 0)
    assert sum(held.values()) == sum(moved.values()) == funds["received_fen"]
    assert {
        merger.get("resident", f"/communities/{code}/accounts")["funds"][1]["closing_fen"] for code in NEW
    } == {33_000_00}


def check_each_case_is_found_by_both_places(merger: Merger) -> None:
    cases, closed = merger.cases, merger.closed
    for code in OLD:
        were_here = {
            key for key, each in (*cases.items(), (closed["case_id"], closed)) if each["community"] == code
        }
        assert merger.found(f"ever_in={code}") == were_here != set()
    for code in NEW:
        are_here = {key for key, each in cases.items() if each["grid"].startswith(code)}
        assert merger.found(f"community={code}&state=closed") == are_here
    path = f"/cases/{closed['case_id']}"
    assert merger.get("dispatcher", path) == closed
    assert merger.get("clerk-c01", path)["community"] == "o01"

    def cut(days_ago: int) -> dict[str, int]:
        groups = merger.get(
            "resident", f"/figures?scope=community&cut_on={merger.today - timedelta(days=days_ago)}"
        )["groups"]
        return {
            each["group"]: one["numerator"]
            for each in groups
            for one in each["figures"]
            if one["figure"] == "completion" and one["numerator"]
        }

    a_grid = len(cases) // len(GRIDS)
    counted = eventually(lambda: cut(0), lambda found: sum(found.values()) == len(cases) + 1)
    assert counted == {code: 10 * a_grid + (code == "c01") for code in NEW}
    assert cut(1) == {code: a_grid * grids + (code == "o01") for code, (_, _, grids, _) in OLD.items()}


def check_every_service_has_followed_once(merger: Merger) -> None:
    rows, number = merger.rows, len(merger.cases)
    each_new = [(code, number // len(NEW)) for code in NEW]
    assert rows("registry", "SELECT count(*) FROM outbox WHERE type LIKE '%.in_force.%'") == [(1,)]
    assert rows("registry", "SELECT max(jsonb_array_length(appointments)) FROM account") == [(2,)]
    moves = "SELECT count(*), count(DISTINCT case_id) FROM case_timeline WHERE step = 'move'"
    assert rows("intake", moves) == [(number, number)]
    for service, table in (("intake", "cases"), ("dispatch", "work_order"), ("governance", "reported_case")):
        counted = f"SELECT community, count(*) FROM {table} GROUP BY 1 ORDER BY 1"  # noqa: S608
        assert rows(service, counted) == [*each_new, ("o01", 1)]
    # Eight units give to five, from two funds.
    assert rows("governance", "SELECT count(*) FROM ledger WHERE kind = 'reorganisation'") == [(80,)]
    assert rows("notify", "SELECT count(*) FROM account WHERE community ~ '^[os]0'") == [(0,)]
    for service in ("registry", "intake", "dispatch", "governance", "notify"):
        assert rows(service, "SELECT reason FROM inbox_parked") == []
