"""Whoever changes the record of who saw whose data is found out, whatever they do to it."""

import json
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from structlog.testing import capture_logs

from chassis.data.engine import Database
from chassis.processing.chain import find_unknown_hashes, hash_entry
from ops.admin import audit
from services.registry.audit import HeadLog
from tests.integration.registry.residents.test_noted_callers import noting, told
from tests.integration.registry.residents.test_people import CLERK, flower, reveal
from tests.support.messages import rows

ADDED = (
    "INSERT INTO reveal (person_id, revealed_to, fields, reason) "
    "SELECT person_id, revealed_to, fields, reason FROM reveal"
)
# What somebody does who may do everything in the database.
TAMPERING = {
    "an entry is edited": ["UPDATE reveal SET reason = 'none' WHERE position = 2"],
    "its time is edited": ["UPDATE reveal SET at = at - interval '1 hour' WHERE position = 1"],
    "another reader is named": ["UPDATE caller_reveal SET revealed_to = 'somebody'"],
    "the first entry is removed": ["DELETE FROM reveal WHERE position = 1"],
    "an entry is removed with its link": [
        "DELETE FROM reveal WHERE position = 2",
        "DELETE FROM audit_link WHERE source = 'reveal' AND entry = 2",
    ],
    "the links after it are counted again": [
        "DELETE FROM reveal WHERE position = 2",
        "DELETE FROM audit_link WHERE position = 2",
        "UPDATE audit_link SET position = position - 1 WHERE position > 2",
    ],
    "two entries change places": [
        "UPDATE reveal r SET at = o.at, fields = o.fields FROM reveal o WHERE o.position = 5 - r.position"
    ],
    "two links change places": [
        "UPDATE audit_link SET position = -position WHERE position IN (2, 3)",
        "UPDATE audit_link SET position = 5 + position WHERE position < 0",
    ],
    "an entry is added beside the chain": [ADDED],
    "the last entry is removed with its link": [
        "DELETE FROM caller_reveal",
        "DELETE FROM audit_link WHERE position = (SELECT max(position) FROM audit_link)",
    ],
    "everything is removed": ["DELETE FROM reveal", "DELETE FROM caller_reveal", "DELETE FROM audit_link"],
}


@pytest.fixture
def seen(estate: Database, tmp_path: Path) -> Iterator[psycopg.Connection]:
    """Three reveals of a person and one of a caller, whose head is in the log."""
    person = flower(estate)
    for field in ("name", "phone", "address"):
        reveal(estate, CLERK, person, field)
    told(estate, noting(estate)["caller"])
    with capture_logs() as said:
        head = HeadLog()
        head.write(estate)
        head.write(estate)
    (line,) = said
    (tmp_path / "registry.log").write_text(
        '{"event":"other"}\n' + json.dumps(line, separators=(",", ":")) + "\n"
    )
    with psycopg.connect(
        estate.engine.url.set(drivername="postgresql").render_as_string(hide_password=False)
    ) as connection:
        yield connection


def unguard(connection: psycopg.Connection) -> None:
    """Switch off what keeps these tables from being changed, until the transaction is rolled back."""
    for table in ("reveal", "caller_reveal"):
        connection.execute(f"ALTER TABLE {table} DISABLE TRIGGER USER".encode())


def missed(connection: psycopg.Connection, folder: Path) -> bool:
    found = list(audit.read(connection))
    return all(each.stands for each in found) and not find_unknown_hashes(
        found, audit.read_logged_heads(connection, folder)
    )


def test_an_untouched_record_stands(seen: psycopg.Connection, tmp_path: Path) -> None:
    assert [each.source for each in audit.read(seen)] == [*["reveal"] * 3, "caller_reveal"]
    assert missed(seen, tmp_path)


@pytest.mark.parametrize("statements", TAMPERING.values(), ids=TAMPERING)
def test_what_was_done_to_the_record_is_found(
    seen: psycopg.Connection, tmp_path: Path, statements: list[str]
) -> None:
    unguard(seen)
    for statement in statements:
        assert seen.execute(statement.encode()).rowcount > 0
    assert not missed(seen, tmp_path)
    seen.rollback()


def test_a_chain_that_was_written_anew_does_not_have_the_logged_head(
    seen: psycopg.Connection, tmp_path: Path
) -> None:
    unguard(seen)
    seen.execute("UPDATE reveal SET reason = 'none' WHERE position = 2")
    last = b""
    for each in list(audit.read(seen)):
        last = hash_entry(last, each.text or "")
        seen.execute("UPDATE audit_link SET hash = %s WHERE position = %s", (last, each.position))
    assert all(each.stands for each in audit.read(seen))
    assert not missed(seen, tmp_path)
    seen.rollback()


def test_what_is_older_than_the_chain_is_appended_to_it(estate: Database, seen: psycopg.Connection) -> None:
    """As the migration finds it."""
    from services.registry.migrations.versions import __path__ as folder  # noqa: PLC0415

    text = next(Path(folder[0]).glob("0030*.py")).read_text(encoding="utf-8").split('"""')[3]
    with estate.engine.begin() as connection:
        connection.exec_driver_sql("TRUNCATE audit_link")
        connection.exec_driver_sql(text)
    assert len(rows(estate, "SELECT 1 FROM audit_link")) == 4
    assert all(each.stands for each in audit.read(seen))
