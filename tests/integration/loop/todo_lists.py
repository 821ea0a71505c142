"""Reads everybody's to-dos in an inline cell, and checks on each reading that the counts equal the rows."""

from contextlib import contextmanager
from datetime import timedelta

import sqlalchemy as sa

from services.intake.case.timers import follow_vacancies
from services.registry.accounts.vacancies import publish_vacancies
from services.registry.demo import CLERK, COMMITTEE, OPERATOR, WORKER, derive_account_id
from tests.integration.loop.test_stopped_writes import DISPATCHER, OFFICER

INSPECTOR, HOTLINE, ARCHIVIST, CITY_OFFICER = "inspector", "hotline", "archivist", "officer-cgj"
STAFF = (
    *(DISPATCHER, INSPECTOR, HOTLINE, ARCHIVIST, OPERATOR, OFFICER, CITY_OFFICER),
    *(CLERK, COMMITTEE, WORKER, "clerk-c01", "committee-c01", "worker-c02-g01"),
)


def list_todos(desk, login):
    page = desk.get(login, "/desks/todos?limit=100")
    assert page["missing"] == []
    assert sum(each["waiting"] for each in page["counts"]) == len(page["items"])
    assert sum(each["late"] for each in page["counts"]) == sum(each["late"] for each in page["items"])
    return page["items"]


def find(desk, login, matter):
    """Return somebody's row for a matter, which is given by its key or its path."""
    found = [each for each in list_todos(desk, login) if each["key"] == matter.rpartition("/")[2]]
    assert len(found) <= 1
    return found[0] if found else None


def owners(desk, matter):
    """Return the kind under which a matter waits, for everybody who has it."""
    return {login: todo["kind"] for login in STAFF if (todo := find(desk, login, matter))}


def change(desk, service, statement, **params):
    with desk.cell.databases[service].engine.begin() as connection:
        connection.execute(sa.text(statement), params)


@contextmanager
def later(desk, **period):
    """Put the clocks of the services that keep deadlines forward for a block."""

    def set_ahead(ahead):
        for service in desk.cell.databases:
            change(desk, service, "UPDATE cell_clock SET ahead = :ahead", ahead=ahead)

    set_ahead(timedelta(**period))
    try:
        yield
    finally:
        set_ahead(timedelta(0))


def keep_only(desk, logins):
    """Close every staff account but these, or open all again for None, and let the services learn of it."""
    ids = None if logins is None else [derive_account_id(each) for each in logins]
    statement = """
        UPDATE account SET closed_at = CASE WHEN account_id <> ALL(CAST(:ids AS uuid[])) THEN now() END
        WHERE roles <> '["resident"]'
    """
    change(desk, "registry", statement, ids=ids)
    publish_vacancies(desk.cell.databases["registry"])
    desk.cell.deliver()
    follow_vacancies(desk.cell.databases["intake"])
