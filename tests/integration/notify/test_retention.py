from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest
import sqlalchemy as sa

from chassis.data.engine import Database
from contracts.registry.events import PersonDeleted
from services import retention
from services.notify.service import EVENTS
from tests.support.features import find_missed_tables
from tests.support.messages import an_event, rows
from tests.support.statements import noted_statements

# Half past three at night in the district.
NIGHT = datetime(2026, 3, 1, 19, 30, tzinfo=UTC)
ADD = sa.text("""
INSERT INTO message (message_id, event_id, person, template, case_id, number, at)
SELECT gen_random_uuid(), gen_random_uuid(), gen_random_uuid(), 'case.closed', gen_random_uuid(), :number, :at
FROM generate_series(1, 3)
""")


@pytest.fixture
def kept(database: Database) -> Database:
    with database.engine.begin() as connection:
        for number, days in (("older", 731), ("younger", 729)):
            connection.execute(ADD, {"number": number, "at": NIGHT - timedelta(days=days)})
    return database


@pytest.mark.parametrize(
    ("now", "left"),
    [(NIGHT, {"younger"}), (NIGHT - timedelta(hours=1), {"older", "younger"})],
    ids=["at night", "before"],
)
def test_messages_are_deleted_at_night_once_they_are_two_years_old(
    kept: Database, monkeypatch: pytest.MonkeyPatch, now: datetime, left: set[str]
) -> None:
    monkeypatch.setattr(retention, "cell_now", lambda _: now)
    # More rows than one transaction deletes.
    monkeypatch.setattr(retention, "_BATCH_SIZE", 2)
    retention.delete_nightly(kept)
    assert {number for (number,) in rows(kept, "SELECT number FROM message")} == left


def test_the_messages_to_somebody_whose_data_was_deleted_are_deleted(kept: Database) -> None:
    ((person,),) = rows(kept, "SELECT person FROM message LIMIT 1")
    deleted = PersonDeleted(person_id=person)
    EVENTS.process(kept, [an_event(deleted, subject=f"deletion:{person}", sequence=1, source="registry")])
    assert rows(
        kept, "SELECT count(*), count(*) FILTER (WHERE person = :person) FROM message", person=person
    ) == [(5, 0)]


def test_a_deletion_reaches_every_table_that_is_declared_as_erased(kept: Database) -> None:
    deleted = an_event(PersonDeleted(person_id=uuid4()), subject="deletion:1", sequence=1, source="registry")
    with noted_statements() as statements:
        EVENTS.process(kept, [deleted])
    assert find_missed_tables("notify", statements) == set()
