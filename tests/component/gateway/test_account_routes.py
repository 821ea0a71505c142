import io
from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.rpc_client import NoAnswer, RemoteRefusal
from contracts.appointments import Appointment
from contracts.registry.queries.accounts import GetStaffAccount
from contracts.registry.views.accounts import (
    AccountState,
    AccountView,
    InvitationAccepted,
    InvitationIssued,
    Invitee,
    StaffAccount,
)
from contracts.registry.views.staffing import ListedPerson, ListedStaff, StaffOutcome, UnlistedPost
from contracts.vocabulary import Role
from gateway.auth.sessions import Sessions
from tests.component.gateway.cell import THEN, Cell, code_of

ACCOUNT = UUID("33333333-3333-5333-8333-333333333333")
APPOINTMENT = Appointment(roles=(Role.GRID_WORKER,), community="c01", grid="c01-g01")
INVITATION = InvitationIssued(
    link="http://localhost/invitation#once", qr="data:", expires_at=datetime(2026, 3, 9, tzinfo=UTC)
)
ADDRESS = "zhang.san@district.example"
PASSWORDS = {"current": "the present password", "new": "another long password"}


def staff(**changes: Any) -> StaffAccount:
    account = StaffAccount(
        account_id=ACCOUNT,
        login="zhang.san",
        display_name="张三",
        state=AccountState.ACTIVE,
        roles=("grid_worker",),
        community="c01",
        grid="c01-g01",
        department=None,
        appointments=(APPOINTMENT,),
        closed_at=None,
    )
    return msgspec.structs.replace(account, **changes)


@pytest.fixture
def operator(cell: Cell) -> str:
    return cell.token("operator")


def sign_in(cell: Cell, *appointments: Appointment) -> str:
    """The token of a new session of the account."""
    view = AccountView(
        account_id=ACCOUNT,
        login="zhang.san",
        display_name="张三",
        roles=("grid_worker",),
        community="c01",
        grid="c01-g01",
        department=None,
        appointments=appointments or (APPOINTMENT,),
    )
    cell.rpc.tell("registry", "check_password", view)
    token: str = cell.post("/sessions", {"login": "x", "password": "x"}, key=None).get_json()["token"]
    return token


def test_an_account_is_opened_once_a_key_and_its_invitation_is_shown(cell: Cell, operator: str) -> None:
    cell.rpc.tell("registry", "invite_account", staff(state=AccountState.INVITED))
    cell.rpc.tell("registry", "issue_invitation", INVITATION)
    body = {
        "login": "zhang.san",
        "display_name": "张三",
        "appointments": [{"roles": ["grid_worker"], "community": "c01", "grid": "c01-g01"}],
        "email": ADDRESS,
    }
    for _ in range(2):
        response = cell.post("/accounts", body, token=operator, key="k")
        assert response.status_code == 201
        assert response.get_json()["invitation"]["link"] == INVITATION.link
    first, issued, again, _ = cell.rpc.asked
    assert issued.said == {"account_id": str(ACCOUNT), "site": "http://localhost/", "email": ADDRESS}
    assert first.command == again.command
    assert first.command.appointments == (APPOINTMENT,)


def test_half_an_address_is_refused_with_an_example(cell: Cell, operator: str) -> None:
    response = cell.post(f"/accounts/{ACCOUNT}/invitations", {"email": "zhang@district"}, token=operator)
    assert "name@example.com" in response.get_json()["detail"]


def test_sessions_end_when_an_account_is_closed_or_its_password_is_lost(cell: Cell, operator: str) -> None:
    cell.rpc.tell("registry", "close_account", staff(state=AccountState.CLOSED))
    cell.rpc.tell("registry", "issue_invitation", INVITATION)
    for path in ("close", "invitations"):
        token = sign_in(cell)
        assert cell.get("/me", token=token).status_code == 200
        assert cell.post(f"/accounts/{ACCOUNT}/{path}", {}, token=operator).status_code < 300
        assert code_of(cell.get("/me", token=token)) == "unauthenticated"
        assert cell.get("/me", token=operator).status_code == 200


def test_a_refused_closing_ends_no_session_but_an_unknown_outcome_does(cell: Cell, operator: str) -> None:
    token = sign_in(cell)
    cell.rpc.tell("registry", "close_account", RemoteRefusal("last_operator"))
    assert code_of(cell.post(f"/accounts/{ACCOUNT}/close", token=operator)) == "last_operator"
    assert cell.get("/me", token=token).status_code == 200
    for path, method in (("close", "close_account"), ("change", "change_account")):
        token = sign_in(cell)
        cell.rpc.tell("registry", method, NoAnswer())
        assert code_of(cell.post(f"/accounts/{ACCOUNT}/{path}", token=operator)) == "unknown_outcome"
        assert code_of(cell.get("/me", token=token)) == "unauthenticated"


def test_a_change_applies_to_open_sessions(cell: Cell, operator: str) -> None:
    token = sign_in(cell)
    clerk = Appointment(roles=(Role.CLERK,), community="c02")
    cell.rpc.tell("registry", "change_account", staff(appointments=(clerk,), display_name="张三丰"))
    body = {"display_name": "张三丰", "appointments": [{"roles": ["clerk"], "community": "c02"}]}
    assert cell.post(f"/accounts/{ACCOUNT}/change", body, token=operator).status_code == 200
    account = cell.get("/me", token=token).get_json()["account"]
    assert (account["roles"], account["community"], account["grid"]) == (["clerk"], "c02", None)
    assert account["display_name"] == "张三丰"


def test_a_post_that_a_list_ends_leaves_open_sessions(cell: Cell, operator: str) -> None:
    token, kept = sign_in(cell), (Appointment(roles=(Role.ARCHIVIST,)),)
    person = ListedPerson(
        rows=(2,),
        display_name="张三",
        login="zhang.san",
        appointments=kept,
        outcome=StaffOutcome.KNOWN,
        account_id=ACCOUNT,
        unlisted=(UnlistedPost(appointment=APPOINTMENT, key="one", ended=True),),
    )
    cell.rpc.tell("registry", "load_staff", ListedStaff(people=(person,), faults=()))
    cell.rpc.tell("registry", GetStaffAccount.method, staff(appointments=kept))
    form = {"file": (io.BytesIO(b"list"), "staff.csv"), "ending": "one"}
    assert cell.ask("POST", "/staff-lists", token=operator, data=form).status_code == 200
    assert cell.get("/me", token=token).get_json()["account"]["roles"] == ["archivist"]


def test_what_a_successor_takes_over_applies_to_open_sessions(cell: Cell, operator: str) -> None:
    token = sign_in(cell)
    cell.rpc.tell("registry", "close_account", staff(account_id=uuid4(), state=AccountState.CLOSED))
    both = (APPOINTMENT, Appointment(roles=(Role.INSPECTOR,)))
    cell.rpc.tell("registry", "staff_account", staff(appointments=both))
    body = {"successor": str(ACCOUNT), "appoint": True}
    assert cell.post(f"/accounts/{uuid4()}/close", body, token=operator).status_code == 200
    assert cell.get("/me", token=token).get_json()["account"]["roles"] == ["grid_worker", "inspector"]


def test_a_role_outside_of_its_days_does_not_count_in_a_live_session(cell: Cell) -> None:
    day = THEN.date()
    last = msgspec.structs.replace(APPOINTMENT, last_day=day)
    later = Appointment(roles=(Role.CLERK,), community="c02", first_day=day + timedelta(days=2))
    token = sign_in(cell, last, later)
    for days, roles in ((0, {"grid_worker"}), (1, None), (2, {"clerk"})):
        then = THEN + timedelta(days=days)
        sessions = Sessions(cell.session_rows, lifetime=timedelta(1), system_time=lambda then=then: then)
        found = sessions.find(token)
        assert (None if found is None else found.principal.roles) == roles
    assert day == date(2026, 3, 2)


def test_a_new_password_ends_the_other_sessions(cell: Cell) -> None:
    here, elsewhere = sign_in(cell), sign_in(cell)
    cell.rpc.tell("registry", "change_password", RemoteRefusal("wrong_password"))
    assert code_of(cell.post("/me/password", PASSWORDS, token=here, key=None)) == "wrong_password"
    assert cell.get("/me", token=elsewhere).status_code == 200
    cell.rpc.tell("registry", "change_password", cell.rpc.answers["registry", "check_password"])
    assert cell.post("/me/password", PASSWORDS, token=here, key=None).status_code == 204
    assert cell.get("/me", token=here).status_code == 200
    assert code_of(cell.get("/me", token=elsewhere)) == "unauthenticated"


def test_whoever_has_an_invitation_is_told_whose_it_is(cell: Cell) -> None:
    cell.rpc.tell("registry", "invitee", Invitee(login="zhang.san", display_name="张三"))
    assert cell.post("/invitations/preview", {"token": "once"}, key=None).get_json()["display_name"] == "张三"


def test_an_invitation_is_accepted_by_anybody_who_has_it(cell: Cell) -> None:
    cell.rpc.tell("registry", "accept_invitation", InvitationAccepted(login="zhang.san", display_name="张三"))
    body = {"token": "once", "password": "a long password"}
    assert cell.post("/invitations/accept", body, key=None).get_json()["login"] == "zhang.san"
    assert cell.rpc.last().said == body
    short = {**body, "password": "too short"}
    assert code_of(cell.post("/invitations/accept", short, key=None)) == "invalid"
