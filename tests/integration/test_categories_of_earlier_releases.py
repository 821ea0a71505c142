"""What notify, governance and dispatch have stored by a category's code is upgraded to what it stood for."""

from typing import Any

import pytest
import sqlalchemy as sa

from chassis.data.migrate import migrate
from contracts.legacy_categories import infer_traits
from contracts.procedures import Procedure
from ops.servers.databases import Databases
from tests.support.messages import rows
from tests.support.patience import patient_database

CODES = ("0202", "0299", "0701", "0702", "0804")
NAMES = "INSERT INTO category (code, name_zh, name_en) VALUES (:code, '某类', 'some')"
AGENDA = """
INSERT INTO agenda_item (id, case_id, number, category, community, cycle, conference, escalated_at, state,
    emitted, version)
VALUES (gen_random_uuid(), gen_random_uuid(), 'n', :code, 'c01', 1, 1, now(), 'waiting', 0, 1)
"""
MATRIX = """
INSERT INTO responsibility (category, valid_from, department, kind, urgency, "limit")
VALUES (:code, '2012-01-01', 'CGJ', 'E', 'N', '5wd')
"""


def upgrade(databases: Databases, service: str, since: str, insert: str, select: str) -> dict[str, Any]:
    """Store a row for each code at a revision, upgrade, and return a column by code."""
    name, migrations = f"test_{service}_earlier_categories", f"services.{service}.migrations"
    url = databases.copy("template1", name, owner=service)
    migrate(url, migrations, to=since)
    database = patient_database(url, source=service, pool_size=2)
    try:
        with database.engine.begin() as connection:
            connection.execute(sa.text(insert), [{"code": each} for each in CODES])
        migrate(url, migrations)
        return {row[0]: row[1] for row in rows(database, select)}
    finally:
        database.close()
        databases.drop(name)


@pytest.mark.parametrize(
    ("service", "since", "insert", "select"),
    [
        ("notify", "0015", NAMES, "SELECT code, is_complaint FROM category WHERE meaning = 1"),
        ("governance", "0052", AGENDA, "SELECT category, is_complaint FROM agenda_item"),
    ],
    ids=["notify", "governance"],
)
def test_only_the_complaints_of_an_earlier_release_are_complaints(
    databases: Databases, service: str, since: str, insert: str, select: str
) -> None:
    assert upgrade(databases, service, since, insert, select) == {
        code: infer_traits(code, "E", "N").procedure is Procedure.COMPLAINT for code in CODES
    }


def test_the_matrix_of_an_earlier_release_knows_the_group_of_each_category(databases: Databases) -> None:
    found = upgrade(databases, "dispatch", "0019", MATRIX, "SELECT category, groups FROM responsibility")
    assert found == {"0202": ["02"], "0299": ["02"], "0701": ["07"], "0702": ["07"], "0804": ["08"]}
