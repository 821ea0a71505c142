"""What operators are told of a cell, by what its processes tell."""

from collections.abc import Collection
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import psycopg
import pytest

from gateway.operations.answers import Operations, Problem, Urgency
from gateway.operations.notices import Notices
from gateway.operations.observer import Observer, list_rules
from gateway.operations.parts import CONSUMERS, MESSAGES
from gateway.operations.probes import Probe
from gateway.operations.prometheus import Alert, Report
from gateway.operations.public_address import FAILURE, Failure, PublicAddress
from gateway.operations.rules import CHECKS, read_rules
from gateway.operations.samples import Sample
from gateway.operations.software import REPLIES, DepartmentSoftware
from gateway.operations.upkeep import Upkeep
from gateway.operations.words import ALERTS, FIGURES
from gateway.settings import GatewaySettings

BEGAN = datetime(2026, 7, 1, 8, tzinfo=UTC)
GIB = 2**30
RULES = read_rules()
WELL = {"database": True, "broker": True}


class Cell:
    """Processes and a Prometheus that tell what a test sets, and a clock."""

    def __init__(self, connected: set[str] | None = None, *, hangs: str = "", **settings: Any) -> None:
        self.public = PublicAddress()
        self.broker_since = BEGAN - timedelta(days=1)
        self.connected = set() if connected is None else connected
        self.has_database = True
        self.replies: dict[str, int] = {}
        self.now = BEGAN
        self.free_bytes = 50 * GIB
        self.processes: dict[str, dict[str, Any]] = {
            "intake": {"health": WELL},
            "gateway": {"health": WELL | {"http": True}},
        }
        self.queues: dict[str, tuple[int, int]] = {"department.CGJ": (0, 1), "department.GAF": (0, 0)}
        self.has_prometheus = True
        self.alerts: dict[str, list[Alert]] = {name: [] for name in RULES}
        self.scraped = ["intake", "intake-2", "gateway", "rabbitmq"]
        self.observer = Observer(
            tuple(self.scraped),
            probe=lambda: [
                Probe(process=name, up=bool(told), **told) for name, told in self.processes.items()
            ],
            ask_prometheus=lambda: Report(self.alerts, self._scrape()) if self.has_prometheus else None,
            rules=list_rules(GatewaySettings(**settings)),
            free_bytes=lambda: self.free_bytes,
            upkeep=Upkeep("", expected=False, hangs=hangs),
            public=self.public,
            software=DepartmentSoftware(self._store),
        )

    def _store(self, codes: Collection[str]) -> set[str]:
        if not self.has_database:
            raise psycopg.OperationalError
        self.connected |= set(codes)
        return set(self.connected)

    def exported(self) -> list[str]:
        """The queues that Prometheus is told to leave alone."""
        [gauge] = self.observer.software.collect()
        return [each.labels["queue"] for each in gauge.samples]

    def after(self, **time: float) -> Operations:
        """Look at the cell after some time."""
        self.now += timedelta(**time)
        return self.observer.look(lambda: self.now)

    def _scrape(self) -> list[Sample]:
        uptime_s = (self.now - self.broker_since).total_seconds()
        return [
            *(
                Sample(metric, {"queue": name}, value)
                for name, state in self.queues.items()
                for metric, value in zip((MESSAGES, CONSUMERS), state, strict=True)
            ),
            *(Sample(REPLIES, {"department": code}, number) for code, number in self.replies.items()),
            *(Sample("up", {"process": name}, 1) for name in self.scraped),
            Sample("rabbitmq_erlang_uptime_seconds", {"process": "rabbitmq"}, uptime_s),
        ]


def problem(seen: Operations, alert: str) -> Problem | None:
    return next((each for each in seen.problems if each.alert == alert), None)


def test_a_cell_that_is_well_has_no_problem() -> None:
    cell = Cell()
    seen = [cell.after(minutes=1) for _ in range(300)][-1]
    assert seen.problems == ()
    assert not any(each.fires for each in seen.alerts)
    assert {each.code for each in seen.processes} == {"intake", "gateway", "rabbitmq", "postgres"}
    assert all(each.up for each in seen.processes)


def test_a_department_whose_software_stops_is_named_at_once_with_the_time() -> None:
    cell = Cell()
    cell.after(seconds=0)
    cell.queues["department.CGJ"] = (0, 0)
    assert cell.after(seconds=5).problems == ()
    cell.queues["department.CGJ"] = (3, 0)
    found = problem(cell.after(minutes=2), "DepartmentReadsNothing")
    assert found is not None
    [affected] = found.affected
    assert (affected.code, affected.since) == ("CGJ", BEGAN + timedelta(seconds=5))
    assert (affected.figure.zh[0], found.urgency, found.page) == ("3", Urgency.OPEN, "department-away")
    cell.queues["department.CGJ"] = (3, 1)
    assert cell.after(seconds=5).problems == ()


def named_after_five_hours(cell: Cell) -> dict[str, list[str]]:
    cell.queues = {"department.CGJ": (3, 0), "department.GAF": (3, 0)}
    cell.after(seconds=1)
    return {each.alert: [part.code for part in each.affected] for each in cell.after(hours=5).problems}


def test_a_department_without_software_is_no_alarm_and_one_that_had_some_is_even_after_a_restart() -> None:
    cell = Cell()
    assert [each.without_software for each in cell.after(seconds=0).departments] == [False, True]
    for each in (cell, Cell(cell.connected)):
        assert named_after_five_hours(each) == {"DepartmentReadsNothing": ["CGJ"]}
        assert each.exported() == ["department.GAF"]


def test_software_that_was_connected_only_between_two_looks_is_known_by_its_messages() -> None:
    cell = Cell()
    cell.replies = {"GAF": 1, "CGJ": 0}
    assert named_after_five_hours(cell)["DepartmentReadsNothing"] == ["GAF"]


def test_software_that_connects_while_the_database_is_away_is_stored_later() -> None:
    cell = Cell()
    cell.has_database = False
    cell.after(seconds=0)
    assert cell.exported() == []
    cell.has_database = True
    assert named_after_five_hours(cell)["DepartmentReadsNothing"] == ["CGJ"]
    assert cell.connected == {"CGJ"}


def test_an_urgent_alert_is_announced_before_it_fires() -> None:
    cell = Cell()
    cell.processes["intake"] = {}
    assert cell.after(seconds=0).problems == ()
    early = problem(cell.after(seconds=6), "ProcessDown")
    assert early is not None
    assert early.urgency is Urgency.EARLY
    fires = problem(cell.after(seconds=54), "ProcessDown")
    assert fires is not None
    assert (fires.urgency, fires.affected[0].code, fires.affected[0].since) == (
        Urgency.URGENT,
        "intake",
        BEGAN,
    )


def test_a_further_process_has_a_name_and_alerts_of_its_own() -> None:
    cell = Cell()
    cell.processes["intake-2"] = {}
    cell.after(seconds=0)
    seen = cell.after(minutes=2)
    found = problem(seen, "ProcessDown")
    assert found is not None
    assert [each.code for each in found.affected] == ["intake-2"]
    assert (seen.names["intake-2"].zh, seen.names["intake-2"].en) == ("案件（intake-2）", "Cases (intake-2)")


def test_the_most_urgent_comes_first() -> None:
    cell = Cell({"CGJ"})
    cell.queues["department.CGJ"] = (3, 0)
    cell.free_bytes = GIB
    assert [each.alert for each in cell.after(seconds=0).problems] == ["DiskLow", "DepartmentReadsNothing"]


def test_a_database_that_nobody_reaches_is_down() -> None:
    cell = Cell()
    for name in cell.processes:
        cell.processes[name] = {"health": {"database": False, "broker": True, "http": True}}
    cell.after(seconds=0)
    seen = cell.after(seconds=6)
    assert [each.up for each in seen.processes if each.code == "postgres"] == [False]
    found = problem(seen, "DatabaseAway")
    assert found is not None
    assert {each.code for each in found.affected} == {"intake", "gateway"}


def test_every_alert_has_its_words() -> None:
    assert {*RULES, *read_rules(CHECKS)} == set(ALERTS)
    assert [name for name, words in ALERTS.items() if words.figure not in FIGURES] == []


def test_an_alert_of_prometheus_adds_up_the_queues_of_a_service() -> None:
    cell = Cell()
    cell.alerts["QueueBacklog"] = [
        Alert({"queue": name}, BEGAN, 1200) for name in ("rpc-intake", "intake.inbox.0")
    ]
    assert [each.urgency for each in cell.after(minutes=4).problems] == [Urgency.EARLY]
    [found] = cell.after(minutes=1).problems
    assert found.urgency is Urgency.URGENT
    assert [(each.code, each.since, each.figure.en) for each in found.affected] == [
        ("intake", BEGAN, "messages: 2400")
    ]


@pytest.mark.parametrize(
    ("settings", "urgency"),
    [({}, Urgency.URGENT), ({"prometheus": "off"}, Urgency.OPEN), ({"mode": "demo"}, Urgency.OPEN)],
)
def test_without_prometheus_that_is_an_alert_and_processes_are_still_watched(
    settings: dict[str, Any], urgency: Urgency
) -> None:
    cell = Cell(**settings)
    cell.has_prometheus = False
    cell.processes = {"intake": {}, "gateway": {"health": {"http": True, "database": True, "broker": False}}}
    cell.after(seconds=0)
    seen = cell.after(minutes=1)
    assert {each.alert: (each.urgency, [part.code for part in each.affected]) for each in seen.problems} == {
        "ProcessDown": (Urgency.URGENT, ["intake", "rabbitmq"]),
        "PrometheusDown": (urgency, [""]),
    }
    assert "MessagesParked" not in [each.alert for each in seen.alerts]


def test_the_death_of_prometheus_is_mailed_and_resolves_none_of_its_alerts() -> None:
    cell, notices = Cell(), Notices([("MessagesParked", "intake"), ("DiskLow", "media")])
    cell.has_prometheus = False
    due = [notices.due(cell.after(minutes=2), cell.observer.holding) for _ in range(3)][-1]
    assert due == ((("PrometheusDown", ""),), (("DiskLow", "media"),))


@pytest.mark.parametrize("lacking", ["rule", "process"])
def test_a_prometheus_that_lacks_a_rule_or_a_process_is_an_alert(lacking: str) -> None:
    cell = Cell()
    (cell.alerts.popitem if lacking == "rule" else cell.scraped.pop)()
    assert cell.after(seconds=0).problems == ()
    assert [each.alert for each in cell.after(minutes=2).problems] == ["PrometheusIncomplete"]


def test_waiting_replies_are_shown_and_prometheus_learns_that_dispatch_is_to_blame() -> None:
    cell = Cell()
    cell.processes["dispatch"] = {"health": WELL | {"database": False}}
    cell.queues |= {"dispatch.replies.CGJ": (1500, 0), "dispatch.inbox.0": (2, 0)}
    seen = cell.after(seconds=0)
    assert [each.replies for each in seen.departments] == [1500, 0]
    assert [each.messages for each in seen.services if each.code == "dispatch"] == [1502]
    [gauge] = cell.observer.failing.collect()
    assert [each.labels["service"] for each in gauge.samples if each.value] == ["dispatch"]


def test_after_a_start_or_a_restore_departments_have_ten_minutes_to_connect() -> None:
    cell = Cell({"CGJ"})
    cell.broker_since = BEGAN
    cell.queues["department.CGJ"] = (3, 0)
    assert cell.after(minutes=9).problems == ()
    assert problem(cell.after(minutes=1), "DepartmentReadsNothing") is not None


def test_the_proxy_is_blamed_only_while_the_gateway_serves(monkeypatch: pytest.MonkeyPatch) -> None:
    cell = Cell()
    monkeypatch.setattr(cell.public, "samples", lambda _: [Sample(FAILURE, {}, Failure.NOT_FORWARDED)])
    cell.after(seconds=0)
    [found] = cell.after(minutes=2).problems
    assert (found.alert, found.urgency) == ("PublicAddressDown", Urgency.URGENT)
    assert "does not forward" in found.affected[0].figure.en
    cell.processes["gateway"] = {"health": {"http": False}}
    cell.after(seconds=0)
    assert [each.alert for each in cell.after(minutes=2).problems] == ["PagesDown"]


def test_a_restart_after_a_hang_is_shown_for_an_hour(tmp_path: Path) -> None:
    (tmp_path / "notify").write_text(BEGAN.isoformat())
    cell = Cell(hangs=str(tmp_path))
    [found] = cell.after(minutes=59).problems
    assert (found.alert, found.affected[0].code) == ("ProcessHung", "notify")
    assert cell.after(minutes=1).problems == ()


def test_no_department_is_blamed_before_the_database_has_said_which_have_software() -> None:
    cell = Cell()
    cell.has_database = False
    cell.queues["department.GAF"] = (3, 0)
    assert cell.after(seconds=0).problems == ()
