from datetime import date, timedelta
from typing import Any
from uuid import uuid4

import msgspec
import pytest
import sqlalchemy as sa
from sqlalchemy.exc import DatabaseError

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Refusal
from contracts.appointments import Appointment
from contracts.registry.commands.accounts import ChangeAccount, CloseAccount, InviteAccount
from contracts.registry.queries.accounts import (
    ChangePassword,
    GetAccountHistory,
    IssueInvitation,
    ListAccounts,
)
from contracts.registry.views.accounts import AccountView
from contracts.vocabulary import Role
from demo.district.seed import seed as seed_demo
from services.registry import demo
from services.registry.accounts import invitations, staff_handlers, staff_queries
from services.registry.accounts.attempts import LIMIT
from tests.integration.registry.staffing import (
    ANOTHER,
    OPERATOR,
    PASSWORD,
    SITE,
    WORKER,
    accept,
    change,
    close,
    do,
    employ,
    history,
    invite,
    of,
    sign_in,
    today,
    token_for,
)
from tests.support.messages import rows


def test_who_is_invited_sets_a_password_once_and_signs_in(staffed: Database) -> None:
    account_id = invite(staffed)
    token = token_for(staffed, account_id)
    assert sign_in(staffed) == "wrong_credentials"
    assert accept(staffed, token, "too short") == "invalid"
    assert accept(staffed, token, "Zhangsan@2026") == "invalid"
    assert accept(staffed, token) == "zhang.san"
    signed_in = sign_in(staffed)
    assert isinstance(signed_in, AccountView)
    assert (signed_in.roles, signed_in.grid) == (("grid_worker",), "c01-g01")
    assert accept(staffed, token, ANOTHER) == "wrong_invitation"
    assert accept(staffed, "guessed") == "wrong_invitation"


def test_an_invitation_ends_after_a_week(staffed: Database) -> None:
    token = token_for(staffed, invite(staffed))
    with staffed.engine.begin() as connection:
        connection.execute(sa.text("UPDATE invitation SET expires_at = expires_at - interval '7 days'"))
    assert accept(staffed, token) == "wrong_invitation"


def test_a_new_invitation_ends_the_lost_password_and_the_earlier_invitation(staffed: Database) -> None:
    account_id = employ(staffed)
    first, second = token_for(staffed, account_id), token_for(staffed, account_id)
    assert sign_in(staffed) == "wrong_credentials"
    assert accept(staffed, first, ANOTHER) == "wrong_invitation"
    assert accept(staffed, second, ANOTHER) == "zhang.san"
    assert isinstance(sign_in(staffed, password=ANOTHER), AccountView)


def test_neither_token_nor_password_is_in_the_database(staffed: Database) -> None:
    token = token_for(staffed, invite(staffed))
    accept(staffed, token)
    tables = sa.inspect(staffed.engine).get_table_names()
    everything = [
        str(row)
        for table in tables
        for row in rows(staffed, f'SELECT row_to_json("{table}")::text FROM "{table}"')  # noqa: S608
    ]
    assert not [row for row in everything if token in row or PASSWORD in row]


def test_people_change_their_own_password_with_the_present_one(staffed: Database) -> None:
    account_id = employ(staffed)
    mine = Context(principal=Principal(subject=str(account_id)), correlation_id="t")

    def try_with(current: str, new: str = ANOTHER) -> str:
        try:
            return invitations.change_password(staffed, mine, ChangePassword(current=current, new=new)).login
        except Refusal as refusal:
            return refusal.code

    assert try_with("wrong") == "wrong_password"
    assert try_with(PASSWORD, "short") == "invalid"
    assert try_with(PASSWORD, "111111111111") == "invalid"
    assert try_with(PASSWORD) == "zhang.san"
    assert isinstance(sign_in(staffed, password=ANOTHER), AccountView)
    assert [try_with("wrong") for _ in range(LIMIT + 1)] == ["wrong_password"] * LIMIT + ["too_many_requests"]
    assert try_with(ANOTHER) == "too_many_requests"
    assert history(staffed, account_id)[0] == "password_changed"


def test_roles_count_on_their_days_and_the_others_are_told_when_that_changes(staffed: Database) -> None:
    begins = today(staffed) + timedelta(days=1)
    later = msgspec.structs.replace(WORKER, first_day=begins, last_day=begins)
    account_id = employ(staffed, later)
    assert sign_in(staffed) == "no_role_today"
    staff_handlers.publish_appointment_changes(staffed)
    assert len(of(staffed, account_id)) == 1
    for roles in (["grid_worker"], []):
        with staffed.engine.begin() as connection:
            connection.execute(sa.text("UPDATE cell_clock SET ahead = ahead + interval '1 day'"))
        staff_handlers.publish_appointment_changes(staffed)
        staff_handlers.publish_appointment_changes(staffed)
        assert of(staffed, account_id)[-1]["roles"] == roles
        assert isinstance(sign_in(staffed), AccountView) == bool(roles)
    assert len(of(staffed, account_id)) == 3


def test_appointments_are_changed_and_checked_as_they_begin(staffed: Database) -> None:
    account_id = employ(staffed)
    clerk = Appointment(roles=(Role.CLERK,), community="c02")
    assert change(staffed, account_id, appointments=(clerk,))["community"] == "c02"
    assert change(staffed, account_id, display_name="张三丰")["roles"] == ["clerk"]
    over = msgspec.structs.replace(clerk, last_day=today(staffed) - timedelta(days=1))
    backwards = msgspec.structs.replace(clerk, first_day=date(2090, 1, 2), last_day=date(2090, 1, 1))
    for wrong, code in (
        (over, "invalid"),
        (backwards, "invalid"),
        (Appointment(roles=(Role.CLERK,)), "invalid"),
        (Appointment(roles=(Role.GRID_WORKER,), community="c01", grid="c99-g01"), "unknown_grid"),
        (Appointment(roles=(Role.DEPARTMENT,), department="ZZZ"), "unknown_department"),
    ):
        assert change(staffed, account_id, appointments=(clerk, wrong))["code"] == code, wrong
    assert change(staffed, account_id, appointments=())["code"] == "invalid"
    assert history(staffed, account_id)[:2] == ["changed", "changed"]


def test_an_appointment_whose_time_is_over_can_stay_on_the_list(staffed: Database) -> None:
    day = today(staffed)
    account_id = employ(staffed, msgspec.structs.replace(WORKER, last_day=day))
    with staffed.engine.begin() as connection:
        connection.execute(sa.text("UPDATE cell_clock SET ahead = ahead + interval '2 days'"))
    past = msgspec.structs.replace(WORKER, last_day=day)
    assert change(staffed, account_id, appointments=(past, WORKER))["roles"] == ["grid_worker"]


def test_who_leaves_cannot_sign_in_and_a_successor_takes_over(staffed: Database) -> None:
    leaver = employ(staffed)
    elsewhere = msgspec.structs.replace(WORKER, grid="c01-g02")
    successor = employ(staffed, elsewhere, login="li.si")
    closed = close(staffed, leaver, successor=successor, appoint=True)
    assert (closed["state"], closed["roles"]) == ("closed", [])
    assert sign_in(staffed) == "wrong_credentials"
    assert of(staffed, leaver)[-1]["roles"] == []
    taken = sign_in(staffed, "li.si")
    assert isinstance(taken, AccountView)
    assert taken.appointments == (elsewhere, msgspec.structs.replace(WORKER, first_day=today(staffed)))
    assert history(staffed, leaver)[0] == "closed"
    assert history(staffed, successor)[0] == "took_over"


def test_a_successor_with_a_grid_of_their_own_looks_after_both_from_the_same_day(staffed: Database) -> None:
    leaver = employ(staffed)
    successor = employ(staffed, msgspec.structs.replace(WORKER, grid="c01-g02"), login="li.si")
    close(staffed, leaver, successor=successor, appoint=True)
    told = of(staffed, successor)[-1]
    assert (told["grid"], told["further_grids"]) == ("c01-g02", ["c01-g01"])
    number = len(of(staffed, successor))
    staff_handlers.publish_appointment_changes(staffed)
    assert len(of(staffed, successor)) == number


@pytest.mark.parametrize(
    "post",
    [
        Appointment(roles=(Role.INSPECTOR,)),
        Appointment(roles=(Role.CLERK,), community="c01"),
        msgspec.structs.replace(WORKER, grid="c01-g02"),
    ],
    ids=["district", "community", "grid"],
)
def test_a_successor_gets_no_role_or_grid_unasked(staffed: Database, post: Appointment) -> None:
    leaver, worker = employ(staffed, post), employ(staffed, login="li.si")
    assert close(staffed, leaver, successor=worker)["code"] == "successor_not_appointed"
    assert isinstance(sign_in(staffed), AccountView)
    assert "took_over" not in history(staffed, worker)
    assert close(staffed, leaver, successor=employ(staffed, post, login="wang.wu"))["state"] == "closed"


@pytest.mark.parametrize("is_second_post", [False, True])
def test_nobody_takes_over_what_they_could_not_do(staffed: Database, *, is_second_post: bool) -> None:
    here, there = (Appointment(roles=(Role.CLERK,), community=each) for each in ("c01", "c02"))
    leaver, elsewhere = employ(staffed, here), employ(staffed, there, login="li.si")
    if is_second_post:
        change(staffed, elsewhere, appointments=(there, here))
    refused = close(staffed, leaver, successor=elsewhere)
    assert (refused["code"], refused["fields"]) == ("successor_elsewhere", {"place": "c01"})
    assert isinstance(sign_in(staffed), AccountView)
    assert close(staffed, leaver, unattended=True)["state"] == "closed"


def test_a_closed_account_stays_closed(staffed: Database) -> None:
    leaver = employ(staffed)
    close(staffed, leaver)
    assert close(staffed, leaver)["code"] == "account_closed"
    assert change(staffed, leaver, appointments=(WORKER,))["code"] == "account_closed"
    with pytest.raises(Refusal, match="account_closed"):
        token_for(staffed, leaver)
    assert close(staffed, demo.derive_account_id("archivist"), successor=leaver)["code"] == "account_closed"


def test_an_invitation_ends_with_the_account(staffed: Database) -> None:
    leaver = invite(staffed)
    token = token_for(staffed, leaver)
    close(staffed, leaver)
    assert accept(staffed, token) == "wrong_invitation"


def test_a_place_is_not_left_alone_by_accident(staffed: Database) -> None:
    alone = demo.derive_account_id("worker-c01-g01")
    refused = close(staffed, alone)
    assert (refused["code"], refused["fields"]) == (
        "place_unattended",
        {"role": "grid_worker", "place": "c01-g01"},
    )
    employ(staffed)
    assert close(staffed, alone)["state"] == "closed"
    last = demo.derive_account_id("committee-c01")
    assert close(staffed, last, unattended=True)["state"] == "closed"


def test_nobody_can_remove_the_last_operator(staffed: Database) -> None:
    first = demo.derive_account_id("operator")
    until_tomorrow = Appointment(roles=(Role.OPERATOR,), last_day=today(staffed) + timedelta(days=1))
    invite(staffed, Appointment(roles=(Role.OPERATOR,)), login="not.yet")
    employ(staffed, until_tomorrow, login="for.a.day")
    assert close(staffed, first)["code"] == "last_operator"
    assert change(staffed, first, appointments=(until_tomorrow,))["code"] == "last_operator"
    employ(staffed, Appointment(roles=(Role.OPERATOR,)), login="second")
    assert close(staffed, first)["state"] == "closed"


def test_nobody_becomes_an_operator_because_another_has_left(staffed: Database) -> None:
    both = employ(staffed, Appointment(roles=(Role.OPERATOR, Role.INSPECTOR)), login="both")
    successor = employ(staffed)
    close(staffed, both, successor=successor, appoint=True)
    taken = sign_in(staffed)
    assert isinstance(taken, AccountView)
    assert set(taken.roles) == {"grid_worker", "inspector"}


@pytest.mark.parametrize("role", [role for role in Role if role is not Role.OPERATOR])
def test_only_operators_administer_accounts(staffed: Database, role: Role) -> None:
    somebody = Principal(subject=str(uuid4()), roles=frozenset({role}))
    account_id = demo.derive_account_id("resident")
    for asked in (
        InviteAccount(
            command_id=uuid4(), account_id=uuid4(), login="x.y", display_name="x", appointments=(WORKER,)
        ),
        ChangeAccount(command_id=uuid4(), account_id=account_id, display_name="x"),
        CloseAccount(command_id=uuid4(), account_id=account_id),
    ):
        assert do(staffed, asked, by=somebody)["code"] == "forbidden"
    for ask in (
        lambda: staff_queries.list_accounts(staffed, somebody, ListAccounts()),
        lambda: staff_queries.get_account_history(
            staffed, somebody, GetAccountHistory(account_id=account_id)
        ),
        lambda: invitations.issue(
            staffed,
            Context(principal=somebody, correlation_id="t"),
            IssueInvitation(account_id=account_id, site=SITE),
        ),
    ):
        with pytest.raises(Refusal, match="only an operator"):
            ask()


def test_staff_is_listed_page_by_page_by_role_and_place(staffed: Database) -> None:
    later = msgspec.structs.replace(WORKER, first_day=date(2090, 1, 1))
    account_id = employ(staffed, later)

    def logins(**wanted: Any) -> list[str]:
        found: list[str] = []
        cursor: str | None = None
        while True:
            page = staff_queries.list_accounts(
                staffed, OPERATOR, ListAccounts(cursor=cursor, limit=7, **wanted)
            )
            found += [each.login for each in page.items]
            cursor = page.next_cursor
            if cursor is None:
                return found

    everybody = logins()
    assert everybody == sorted(row.login for row in rows(staffed, "SELECT login FROM credential"))
    assert logins(place="c01-g01") == ["worker-c01-g01", "zhang.san"]
    assert logins(role=Role.INSPECTOR) == ["inspector"]
    assert logins(role=Role.GRID_WORKER, place="c01-g01") == ["worker-c01-g01", "zhang.san"]
    close(staffed, account_id)
    assert logins(place="c01-g01") == ["worker-c01-g01"]
    assert logins(place="c01-g01", closed=True) == ["worker-c01-g01", "zhang.san"]


def test_what_was_done_to_accounts_cannot_be_changed(staffed: Database) -> None:
    employ(staffed)
    for statement in ("UPDATE account_entry SET action = 'opened'", "DELETE FROM account_entry"):
        with pytest.raises(DatabaseError, match="stays on record"), staffed.engine.begin() as connection:
            connection.execute(sa.text(statement))


def test_the_next_start_of_a_demo_cell_keeps_what_an_operator_has_changed(staffed: Database) -> None:
    moved, closed = demo.derive_account_id("worker-c01-g01"), demo.derive_account_id("worker-c01-g02")
    change(staffed, moved, appointments=(Appointment(roles=(Role.CLERK,), community="c02"),))
    close(staffed, closed, unattended=True)
    seed_demo(staffed, mode="test", district="140303")
    signed_in = sign_in(staffed, "worker-c01-g01", demo.PASSWORD)
    assert isinstance(signed_in, AccountView)
    assert signed_in.roles == ("clerk",)
    assert sign_in(staffed, "worker-c01-g02", demo.PASSWORD) == "wrong_credentials"
