"""What every follower has applied is deleted from the outbox; nothing else is."""

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any, ClassVar

import msgspec
import psycopg
import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.pruning import prune
from contracts.streams import STREAMS, is_subscribed
from ops.recovery.rollback import _mark_for_resending

ASKED = Context(correlation_id="a test")
FOLLOWERS = tuple(service for service in STREAMS if is_subscribed(service, "intake.case.told.v1"))


class Told(msgspec.Struct, frozen=True):
    """Some event of intake's."""

    type: ClassVar[str] = "intake.case.told.v1"
    number: int


class Cell:
    """The databases of every service."""

    def __init__(self, urls: dict[str, str]) -> None:
        self.urls = urls
        self.databases = {name: Database(url, source=name) for name, url in urls.items()}

    def rows(self, service: str, query: str, *values: Any) -> list[Any]:
        with psycopg.connect(self.urls[service]) as connection:
            found = connection.execute(query.encode(), values)
            return [row[0] for row in found] if found.description else []

    def tell(self, case: str, numbers: range, *, source: str = "intake", sent: str = "2 days") -> None:
        with self.databases[source].writing(ASKED) as uow:
            for number in numbers:
                uow.outbox.event(Told(number), subject=case, sequence=number, ordering_key=case)
        self.rows(
            source, "UPDATE outbox SET sent_at = now() - %s::interval WHERE ordering_key = %s", sent, case
        )

    def apply(self, service: str, case: str, upto: int, *, source: str = "intake") -> None:
        self.rows(service, "INSERT INTO inbox_cursor VALUES (%s, %s, %s)", source, case, upto)
        self.rows(
            service,
            "INSERT INTO inbox (source, aggregate, sequence, event_id, type) "
            "SELECT %s, %s, number, gen_random_uuid(), 'x' FROM generate_series(1, %s) AS number",
            source,
            case,
            upto,
        )

    def told(self, source: str = "intake") -> list[str]:
        return self.rows(
            source,
            "SELECT concat(ordering_key, ' ', convert_from(body, 'UTF8')::json->>'sequence') FROM outbox "
            "ORDER BY position",
        )


@pytest.fixture
def cell(database: Callable[[str], str]) -> Iterator[Cell]:
    made = Cell({service: database("chassis") for service in STREAMS})
    yield made
    for each in made.databases.values():
        each.close()


def test_an_event_goes_once_every_follower_has_applied_it(cell: Cell) -> None:
    cell.tell("taken", range(1, 4))
    cell.tell("under way", range(1, 4))
    cell.tell("unknown to one", range(1, 2))
    for service in FOLLOWERS:
        cell.apply(service, "taken", 3)
        cell.apply(service, "under way", 1 if service == "notify" else 3)
        if service != "dispatch":
            cell.apply(service, "unknown to one", 1)
    assert prune("intake", cell.databases) == 4
    assert cell.told() == ["under way 2", "under way 3", "unknown to one 1"]
    of_taken = "SELECT sequence FROM inbox WHERE aggregate = 'taken'"
    assert [cell.rows(service, of_taken) for service in FOLLOWERS] == [[]] * len(FOLLOWERS)
    assert cell.rows("dispatch", "SELECT sequence FROM inbox WHERE aggregate = 'under way' ORDER BY 1") == [
        2,
        3,
    ]
    with (
        psycopg.connect(cell.urls["intake"]) as intake,
        psycopg.connect(cell.urls["dispatch"]) as dispatch,
        psycopg.connect(cell.urls["governance"]) as governance,
        psycopg.connect(cell.urls["notify"]) as notify,
    ):
        followers = {"intake": intake, "dispatch": dispatch, "governance": governance, "notify": notify}
        # A restore sends again what is missing somewhere, and all of that is still there.
        assert (
            _mark_for_resending("intake", followers | dict.fromkeys(STREAMS.keys() - followers, intake)) == 3
        )


def test_what_is_recent_unsent_or_needed_by_later_services_stays(cell: Cell) -> None:
    cell.tell("recent", range(1, 2), sent="1 hour")
    cell.tell("unsent", range(1, 2))
    cell.rows("intake", "UPDATE outbox SET sent_at = NULL WHERE ordering_key = 'unsent'")
    cell.tell("place", range(1, 2), source="registry")
    for service in FOLLOWERS:
        for case in ("recent", "unsent"):
            cell.apply(service, case, 1)
        cell.apply(service, "place", 1, source="registry")
    assert [prune(source, cell.databases) for source in ("intake", "registry")] == [0, 0]
    assert prune("intake", cell.databases, events_kept=timedelta()) == 1


def test_without_the_database_of_a_follower_nothing_goes(cell: Cell) -> None:
    cell.tell("taken", range(1, 2))
    for service in FOLLOWERS:
        cell.apply(service, "taken", 1)
    assert prune("intake", {"intake": cell.databases["intake"]}) == 0


def test_a_message_to_a_department_is_kept_for_thirty_days(cell: Cell) -> None:
    with cell.databases["dispatch"].writing(ASKED) as uow:
        for number in (1, 2):
            uow.outbox.to_department(
                Told(number), department="CGJ", subject="order", sequence=number, ordering_key=str(number)
            )
    aged = "UPDATE outbox SET sent_at = now() - %s::interval WHERE ordering_key = %s"
    cell.rows("dispatch", aged, "29 days", "1")
    cell.rows("dispatch", aged, "31 days", "2")
    assert prune("dispatch", cell.databases) == 1
    assert cell.rows("dispatch", "SELECT ordering_key FROM outbox") == ["1"]


def test_registry_keeps_no_record_of_missed_signs(cell):
    cell.tell("watch", range(1, 2), source="registry")
    cell.rows("registry", "UPDATE outbox SET type = 'registry.watch.missed.v1'")
    for service in {*FOLLOWERS, "intake"}:
        cell.apply(service, "watch", 1, source="registry")
    assert prune("registry", cell.databases) == 1
