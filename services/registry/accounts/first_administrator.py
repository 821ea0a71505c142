"""Creates the first administrator of a cell, who then opens all other accounts."""

from datetime import date

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import SYSTEM, Principal
from chassis.refusal import Conflict, Invalid
from contracts.envelope import uuid7
from contracts.registry.commands.accounts import OpenAccount
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from services.registry import demo
from services.registry.accounts.account import Posting, open_account
from services.registry.accounts.handlers import handle_open_account
from services.registry.places.organisation.repository import lock_definitions

_OPERATORS = sa.text("SELECT EXISTS (SELECT FROM account WHERE roles @> '[\"operator\"]')")
# Nobody is signed in yet: the command line stands in for the operator who opens accounts.
_COMMAND_LINE = Principal(subject=SYSTEM, roles=frozenset({SYSTEM, Role.OPERATOR}))


class AdministratorExists(Conflict):
    """The cell has an administrator already, who opens all other accounts."""


def build_open_command(*, login: str, display_name: str, password: str) -> OpenAccount:
    """Return the command that opens the first administrator's account.

    Raises: Invalid for a bad login, name or password, including the demo's public password.
    """
    if password == demo.PASSWORD:
        raise Invalid("this is the public password of the demo", field="password")
    command = OpenAccount(
        command_id=uuid7(),
        account_id=uuid7(),
        login=login,
        display_name=display_name,
        password=password,
        roles=(Role.OPERATOR.value,),
    )
    # An operator has no place, so the day does not matter.
    open_account(command, _COMMAND_LINE, Posting(day=date.min))
    return command


def open_first_administrator(database: Database, command: OpenAccount) -> AccountView:
    """Open the first administrator's account.

    Raises: AdministratorExists, LoginTaken, and the errors of `administrator`.
    """
    with database.writing(Context(principal=_COMMAND_LINE, correlation_id=str(uuid7()))) as uow:
        lock_definitions(uow.connection)
        if uow.connection.scalar(_OPERATORS):
            raise AdministratorExists("this cell has an administrator already")
        return handle_open_account(command, uow)


def has_administrator(database: Database) -> bool:
    """Return whether the cell has an operator account."""
    with database.reading() as connection:
        return bool(connection.scalar(_OPERATORS))
