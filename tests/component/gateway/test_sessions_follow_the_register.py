"""The gateway ends or changes the session of a resident as registry says."""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import uuid4

import msgspec
import pytest

from chassis.principal import Principal
from contracts.registry.views.accounts import AccountView
from contracts.registry.views.sessions import SessionEnd, SessionStatus
from gateway.auth.limits import limiter
from gateway.auth.register import ResidentRegister
from gateway.auth.session_values import STAFF
from gateway.auth.sessions import Sessions
from tests.component.gateway.cell import Cell, a_receipt, a_report, an_account, code_of
from tests.component.gateway.fakes import MemorySessions

RESIDENT = AccountView(
    account_id=uuid4(),
    login="",
    display_name="张*",
    roles=("resident",),
    community="c01",
    grid=None,
    department=None,
    shared_phone=True,
    revision=7,
    last_sign_out=3,
)


class Registry:
    """What registry answers; without a status it does not answer."""

    def __init__(self) -> None:
        self.revision = RESIDENT.revision
        self.status: SessionStatus | None = None
        self.asked: list[tuple[str, int]] = []

    def change(self, *, end: SessionEnd | None = None, account: AccountView | None = None) -> None:
        self.revision += 1
        self.status = SessionStatus(revision=self.revision, end=end, account=account)

    def status_of(self, principal: Principal, last_sign_out: int) -> SessionStatus | None:
        self.asked.append((principal.subject, last_sign_out))
        return self.status


@pytest.fixture
def registry() -> Registry:
    return Registry()


@pytest.fixture
def cell(tmp_path: Path, registry: Registry) -> Iterator[Cell]:
    yield Cell(
        tmp_path, register=ResidentRegister(lambda: registry.revision, registry.status_of, refresh_s=0)
    )
    limiter.reset()


@pytest.fixture
def token(cell: Cell) -> str:
    """The token of a resident, whose session the gateway has cached."""
    cell.rpc.tell("registry", "sign_in_by_code", RESIDENT)
    body = {"request_id": str(uuid4()), "code": "042137", "device": "Phone"}
    opened = str(cell.post("/sessions/residents", body, key=None).get_json()["token"])
    assert cell.get("/me", token=opened).status_code == 200
    return opened


def test_registry_is_asked_once_after_a_change_and_never_about_staff(
    cell: Cell, registry: Registry, token: str
) -> None:
    assert registry.asked == []
    registry.change(account=RESIDENT)
    assert [cell.get("/me", token=each).status_code for each in (token, token, cell.worker())] == [200] * 3
    assert registry.asked == [(str(RESIDENT.account_id), 3)]
    assert cell.session_rows.list_of_account(str(RESIDENT.account_id))[0].revision == 8


@pytest.mark.parametrize("end", SessionEnd)
def test_an_ended_session_is_refused_with_the_reason(
    cell: Cell, registry: Registry, token: str, end: SessionEnd
) -> None:
    registry.change(end=end)
    refused = cell.get("/me", token=token)
    assert (code_of(refused), refused.get_json()["fields"]) == ("unauthenticated", {"ended": end.value})
    assert cell.ask("DELETE", "/sessions/current", token=token).headers["Clear-Site-Data"] == '"cache"'


def test_a_page_of_another_account_is_not_told_to_drop_its_data(
    cell: Cell, registry: Registry, token: str
) -> None:
    registry.change(end=SessionEnd.CLOSED)
    refused = cell.get("/me", token=token, headers={"Qiaotou-Account": str(uuid4())})
    assert (code_of(refused), refused.get_json().get("fields")) == ("unauthenticated", None)


def test_a_move_changes_the_community_and_proves_nobody(cell: Cell, registry: Registry, token: str) -> None:
    registry.change(account=msgspec.structs.replace(RESIDENT, community="c02", shared_phone=False))
    account = cell.get("/me", token=token).get_json()["account"]
    assert (account["community"], account["shared_phone"]) == ("c02", True)


def test_a_session_that_registry_does_not_confirm_can_only_report(
    cell: Cell, registry: Registry, token: str
) -> None:
    registry.revision += 1
    cell.rpc.tell("intake", "report_case", a_receipt())
    assert code_of(cell.get("/cases", token=token)) == "unavailable"
    assert cell.post("/cases", a_report(), token=token).status_code == 201
    assert code_of(cell.upload(b"no photo", token=token)) == "media_type_refused"


@pytest.mark.parametrize(
    ("role", "age_days", "days_left"), [("resident", 170, 10), ("resident", 181, None), ("clerk", 181, 30)]
)
def test_no_use_prolongs_a_residents_session_beyond_180_days(
    role: str, age_days: int, days_left: int | None
) -> None:
    rows, now = MemorySessions(), datetime.now(UTC)
    sessions = Sessions(rows, lifetime=timedelta(hours=1))
    token, opened = sessions.open(account=an_account(role), kind=STAFF, device="Phone")
    rows.add(
        msgspec.structs.replace(opened, created_at=now - timedelta(age_days), used_at=now - timedelta(1))
    )
    found = sessions.find(token)
    assert (found and round((found.session.expires_at - now) / timedelta(1))) == days_left
    assert len(sessions.list_of_account(opened.account_id)) == (days_left is not None)


def test_sessions_from_before_a_sign_out_are_not_listed_as_open(cell: Cell, token: str) -> None:
    earlier = cell.session_rows.list_of_account(str(RESIDENT.account_id))[0]
    cell.session_rows.add(msgspec.structs.replace(earlier, token_hash=b"earlier", last_sign_out=0))
    assert [each["current"] for each in cell.get("/me/sessions", token=token).get_json()["items"]] == [True]
