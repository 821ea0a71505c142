from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

import msgspec
import pytest

from contracts.registry.views.accounts import AccountView
from gateway.auth.session_values import STAFF
from gateway.auth.sessions import Sessions
from tests.component.gateway.cell import Cell, an_account, code_of
from tests.component.gateway.fakes import MemorySessions

RESIDENT = AccountView(
    account_id=uuid4(),
    login="",
    display_name="张*",
    roles=("resident",),
    community="c01",
    grid=None,
    department=None,
)
PHONE = "Chrome, Android"
A_MONTH = timedelta(days=30)


def signed_in(cell: Cell, **said: Any) -> dict[str, Any]:
    cell.rpc.tell("registry", "check_password", RESIDENT)
    body = {"login": "resident", "password": "a long password", **said}
    response = cell.post("/sessions", body, key=None)
    assert response.status_code == 201, response.data
    assert "device" not in cell.rpc.last().said
    # Otherwise the cookie speaks where no header does.
    cell.client.delete_cookie("qiaotou_session", path="/api/")
    return dict(response.get_json())


def sessions_of(cell: Cell, token: str) -> list[dict[str, Any]]:
    return list(cell.get("/me/sessions", token=token).get_json()["items"])


def in_days(told: dict[str, Any]) -> float:
    return (datetime.fromisoformat(told["expires_at"]) - datetime.now(UTC)) / timedelta(days=1)


def test_a_session_lasts_thirty_days_on_a_named_device_and_twelve_hours_elsewhere(cell: Cell) -> None:
    assert in_days(signed_in(cell, device=PHONE)) == pytest.approx(30, abs=0.01)
    assert in_days(signed_in(cell)) == pytest.approx(0.5, abs=0.01)


@pytest.mark.parametrize(("device", "lasts"), [(PHONE, A_MONTH), (None, timedelta(days=1))])
def test_a_session_of_a_device_lasts_while_it_is_used(device: str | None, lasts: timedelta) -> None:
    rows = MemorySessions()
    token, opened = Sessions(rows, lifetime=timedelta(days=1)).open(
        account=an_account("resident"), kind=STAFF, device=device
    )
    earlier = opened.created_at - timedelta(hours=20)
    rows.add(
        msgspec.structs.replace(
            opened, created_at=earlier, expires_at=opened.expires_at - timedelta(hours=20)
        )
    )
    found = Sessions(rows, lifetime=timedelta(days=1)).find(token)
    assert found is not None
    assert rows.kept[opened.token_hash] == found.session
    assert found.session.last_used_at > opened.created_at - timedelta(seconds=1)
    ends = found.session.expires_at - found.session.last_used_at
    assert ends == lasts if device else ends < timedelta(hours=5)


def test_people_see_their_sessions_by_device_and_no_address(cell: Cell) -> None:
    signed_in(cell)
    token = signed_in(cell, device=PHONE)["token"]
    cell.token("clerk")
    phone, other = sessions_of(cell, token)
    assert phone.keys() == {"session_id", "device", "created_at", "used_at", "expires_at", "current"}
    assert (phone["device"], phone["current"]) == (PHONE, True)
    assert (other["device"], other["current"]) == (None, False)


def test_one_session_or_all_others_can_be_ended(cell: Cell) -> None:
    token, *others = (signed_in(cell, device=f"phone {number}")["token"] for number in range(4))
    lost = next(each for each in sessions_of(cell, token) if each["device"] == "phone 1")
    assert cell.ask("DELETE", f"/me/sessions/{lost['session_id']}", token=token).status_code == 204
    assert [cell.get("/me", token=each).status_code for each in others] == [401, 200, 200]
    assert cell.ask("DELETE", "/me/sessions", token=token).status_code == 204
    assert [cell.get("/me", token=each).status_code for each in others] == [401, 401, 401]
    assert [each["current"] for each in sessions_of(cell, token)] == [True]


def test_nobody_ends_the_session_of_somebody_else(cell: Cell) -> None:
    mine = signed_in(cell, device=PHONE)["token"]
    session_id = sessions_of(cell, mine)[0]["session_id"]
    assert code_of(cell.ask("DELETE", f"/me/sessions/{session_id}", token=cell.worker())) == "not_found"
    assert cell.get("/me", token=mine).status_code == 200


def test_a_browser_keeps_its_cookie_as_long_as_its_session(cell: Cell) -> None:
    cell.rpc.tell("registry", "check_password", RESIDENT)
    cell.post("/sessions", {"login": "resident", "password": "a long password", "device": PHONE}, key=None)
    (session,) = cell.session_rows.kept.values()
    cookie = cell.client.get("/api/v1/me").headers["Set-Cookie"]
    assert f"{session.expires_at:%d %b %Y %H:%M}" in cookie
    assert "HttpOnly" in cookie
    assert "Set-Cookie" not in cell.get("/me", token=cell.worker()).headers
