"""The first administrator comes from the command line, and only once."""

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.refusal import Invalid
from contracts.registry.events import AccountOpened
from contracts.registry.queries.accounts import CheckPassword
from services.registry import demo
from services.registry.accounts.first_administrator import (
    AdministratorExists,
    build_open_command,
    has_administrator,
    open_first_administrator,
)
from services.registry.accounts.queries import check_password
from tests.support.messages import sent

PASSWORD = "正确 horse battery"


def test_the_first_administrator_signs_in_and_opens_accounts(database: Database) -> None:
    assert not has_administrator(database)
    open_first_administrator(
        database, build_open_command(login="wang", display_name="王芳", password=PASSWORD)
    )
    assert has_administrator(database)
    found = check_password(
        database, Context(correlation_id="t"), CheckPassword(login="wang", password=PASSWORD)
    )
    assert (found.display_name, found.roles) == ("王芳", ("operator",))
    assert [event.type for event in sent(database)] == [AccountOpened.type]


def test_there_is_no_second_first_administrator(database: Database) -> None:
    open_first_administrator(
        database, build_open_command(login="wang", display_name="王芳", password=PASSWORD)
    )
    with pytest.raises(AdministratorExists):
        open_first_administrator(
            database, build_open_command(login="li.qiang", display_name="李强", password=PASSWORD)
        )
    assert len(sent(database)) == 1


@pytest.mark.parametrize(
    ("login", "password", "field"),
    [("wang", "short", "password"), ("Wang Fang", PASSWORD, "login"), ("wang", demo.PASSWORD, "password")],
)
def test_an_unfit_login_or_password_is_refused_before_anything_starts(
    login: str, password: str, field: str
) -> None:
    with pytest.raises(Invalid) as refused:
        build_open_command(login=login, display_name="王芳", password=password)
    assert refused.value.fields["field"] == field
