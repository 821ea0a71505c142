"""Administering accounts as an operator does, without the gateway."""

from datetime import date
from typing import Any
from uuid import UUID, uuid4

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.appointments import Appointment
from contracts.registry.commands.accounts import ChangeAccount, CloseAccount, InviteAccount
from contracts.registry.queries.accounts import (
    AcceptInvitation,
    CheckPassword,
    GetAccountHistory,
    IssueInvitation,
)
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from services.registry import demo
from services.registry.accounts import invitations, queries, staff_queries
from services.registry.service import COMMANDS
from tests.support.messages import a_command, answer_of, data_of, sent

OPERATOR = Principal(
    subject=str(demo.derive_account_id("operator")), roles=frozenset({Role.OPERATOR}), scope={}
)
BY_OPERATOR = Context(principal=OPERATOR, correlation_id="t")
NOBODY = Context(correlation_id="t")
SITE = "https://qiaotou.district.example/"
PASSWORD, ANOTHER = "a password of a test", "another password of a test"
WORKER = Appointment(roles=(Role.GRID_WORKER,), community="c01", grid="c01-g01")


def do(database: Database, asked: Any, by: Principal = OPERATOR) -> dict[str, Any]:
    (body,) = COMMANDS.process(database, [a_command(asked, by)])
    return answer_of(body)


def invite(database: Database, *appointments: Appointment, login: str = "zhang.san") -> UUID:
    account_id = uuid4()
    command = InviteAccount(
        command_id=uuid4(),
        account_id=account_id,
        login=login,
        display_name="张三",
        appointments=appointments or (WORKER,),
    )
    assert do(database, command)["state"] == "invited"
    return account_id


def token_for(database: Database, account_id: UUID) -> str:
    query = IssueInvitation(account_id=account_id, site=SITE)
    site, _, token = (invitations.issue(database, BY_OPERATOR, query).link or "").partition("#")
    assert site == "https://qiaotou.district.example/invitation"
    return token


def accept(database: Database, token: str, password: str = PASSWORD) -> str:
    """The login, or the refusal's code."""
    try:
        return invitations.accept(database, NOBODY, AcceptInvitation(token=token, password=password)).login
    except Refusal as refusal:
        return refusal.code


def employ(database: Database, *appointments: Appointment, login: str = "zhang.san") -> UUID:
    """Invite somebody who sets a password at once."""
    account_id = invite(database, *appointments, login=login)
    assert accept(database, token_for(database, account_id)) == login
    return account_id


def sign_in(database: Database, login: str = "zhang.san", password: str = PASSWORD) -> AccountView | str:
    try:
        return queries.check_password(database, NOBODY, CheckPassword(login=login, password=password))
    except Refusal as refusal:
        return refusal.code


def change(database: Database, account_id: UUID, **changes: Any) -> dict[str, Any]:
    return do(database, ChangeAccount(command_id=uuid4(), account_id=account_id, **changes))


def close(database: Database, account_id: UUID, **how: Any) -> dict[str, Any]:
    return do(database, CloseAccount(command_id=uuid4(), account_id=account_id, **how))


def today(database: Database) -> date:
    with database.writing(NOBODY) as uow:
        return to_local_day(uow.now)


def history(database: Database, account_id: UUID) -> list[str]:
    found = staff_queries.get_account_history(database, OPERATOR, GetAccountHistory(account_id=account_id))
    return [each.action.value for each in found.items]


def of(database: Database, account_id: UUID) -> list[dict[str, Any]]:
    """What the others were told of an account."""
    return [data_of(event) for event in sent(database) if event.subject == str(account_id)]
