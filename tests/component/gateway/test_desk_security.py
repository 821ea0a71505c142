"""Idle locks, address ranges and sign-in records."""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
from msgspec.structs import replace
from werkzeug.test import TestResponse

from chassis.rpc_client import RemoteRefusal
from contracts.intake.views.danger import OpenDangers
from contracts.registry.views.accounts import AccountView
from gateway.app import create_app
from gateway.app_services import app_services_of
from gateway.auth.desk_rules import DeskRules
from gateway.policy import POLICY, list_routes
from gateway.routing.desks import ALLOWED_WHILE_LOCKED
from gateway.settings import GatewaySettings
from tests.component.gateway.cell import Cell, code_of
from tests.component.gateway.fakes import FakeRpc
from tests.component.gateway.test_policy_and_sessions import address_of
from tests.contract.samples import danger as danger_samples

LOCK = "/sessions/current/lock"
DESK = {"device": "Chrome, Windows", "lock_when_idle": True}
OFFICE, INSIDE, OUTSIDE = "192.0.2.0/24, 2001:db8::/32", "192.0.2.7", "203.0.113.9"


def account_of(role: str) -> AccountView:
    return AccountView(
        account_id=uuid4(),
        login="zhang.san",
        display_name="张三",
        roles=(role,),
        community=None,
        grid=None,
        department=None,
    )


def sign_in(cell: Cell, who: str | RemoteRefusal, fields: dict[str, Any] = DESK) -> TestResponse:
    cell.rpc.tell("registry", "check_password", account_of(who) if isinstance(who, str) else who)
    return cell.post("/sessions", {"login": "typed", "password": "a long password", **fields}, key=None)


def lock_in(cell: Cell, seconds: int) -> None:
    (session,) = cell.session_rows.kept.values()
    app_services_of(cell.app).sessions.postpone_lock(session, timedelta(seconds=seconds))


def move_to(cell: Cell, address: str, **environ: str) -> None:
    cell.client.environ_base.update(REMOTE_ADDR=address, **environ)


def test_a_desk_locks_after_half_an_hour_of_real_time_whatever_the_cells_clock_says(cell: Cell) -> None:
    locks_at = datetime.fromisoformat(sign_in(cell, "clerk").get_json()["locks_at"])
    assert timedelta(minutes=29) < locks_at - datetime.now(UTC) <= timedelta(minutes=30)


@pytest.mark.parametrize(
    ("role", "fields"),
    [("clerk", {}), ("clerk", {"device": "Android"}), ("resident", DESK), ("grid_worker", DESK)],
)
def test_programs_and_phones_never_lock(cell: Cell, role: str, fields: dict[str, Any]) -> None:
    assert "locks_at" not in sign_in(cell, role, fields).get_json()
    assert cell.get(LOCK).get_json()["locks_in_s"] is None


def test_a_desk_that_signed_in_before_the_upgrade_begins_to_lock(cell: Cell) -> None:
    sign_in(cell, "clerk", {"device": "Chrome, Windows"})
    assert cell.ask("PUT", LOCK).get_json()["locks_in_s"] > 0


def test_only_reported_activity_postpones_the_lock(cell: Cell) -> None:
    sign_in(cell, "clerk")
    lock_in(cell, 60)
    assert cell.get("/me/sessions").status_code == 200
    assert cell.get(LOCK).get_json()["locks_in_s"] <= 60
    cell.ask("PUT", LOCK)
    assert cell.get(LOCK).get_json()["locks_in_s"] > 60


def test_a_locked_desk_is_refused_everywhere_else(cell: Cell) -> None:
    sign_in(cell, "clerk")
    lock_in(cell, 0)
    assert cell.ask("PUT", LOCK).get_json()["locks_in_s"] == 0
    assert cell.app.view_functions.keys() >= ALLOWED_WHILE_LOCKED
    for method, route, endpoint in list_routes(cell.app):
        access = POLICY.get((method, route))
        if access and access.signed_in and endpoint not in ALLOWED_WHILE_LOCKED:
            assert cell.ask(method, address_of(route)).get_json()["fields"] == {"locked": True}, route
    assert cell.post("/cases", {"danger": True}).status_code != 401


@pytest.mark.parametrize(("certain", "only_possible"), [((False,), True), ((True, False), None)])
def test_a_locked_dispatcher_is_told_if_no_danger_is_certain(
    cell: Cell, *, certain: tuple[bool, ...], only_possible: bool | None
) -> None:
    sign_in(cell, "dispatcher")
    lock_in(cell, 0)
    sample = next(each for each in danger_samples.ANSWERS if isinstance(each, OpenDangers)).items[0]
    items = tuple(replace(sample, certain=each) for each in certain)
    cell.rpc.tell("intake", "list_dangers", OpenDangers(items=items))
    assert cell.get(LOCK).get_json().get("only_possible") is only_possible


def test_a_locked_dispatcher_can_tell_no_danger_from_no_answer(cell: Cell) -> None:
    sign_in(cell, "dispatcher")
    lock_in(cell, 0)
    cell.rpc.tell("intake", "list_dangers", OpenDangers(items=()))
    assert cell.get(LOCK).get_json() == {"locks_in_s": 0, "idle_limit_s": 1800, "dangers": 0}
    cell.rpc.is_away = True
    assert cell.get(LOCK).get_json()["dangers"] is None


def test_signing_in_replaces_the_locked_session(cell: Cell) -> None:
    sign_in(cell, "clerk")
    lock_in(cell, 0)
    sign_in(cell, "clerk")
    assert [each.is_locked for each in cell.session_rows.kept.values()] == [False]


@pytest.mark.parametrize(
    ("role", "address", "status"),
    [
        ("clerk", INSIDE, 201),
        ("clerk", f"::ffff:{INSIDE}", 201),
        ("clerk", "2001:db8::1", 201),
        ("clerk", OUTSIDE, 403),
        ("operator", "127.0.0.1", 403),
        ("operator", "", 403),
        ("grid_worker", OUTSIDE, 201),
        ("department", OUTSIDE, 201),
        ("resident", OUTSIDE, 201),
    ],
)
def test_office_roles_sign_in_only_from_the_ranges(
    tmp_path: Path, role: str, address: str, status: int
) -> None:
    cell = Cell(tmp_path, desk_networks=OFFICE)
    move_to(cell, address)
    assert sign_in(cell, role, {}).status_code == status


def test_a_session_that_leaves_the_office_works_again_on_its_return(tmp_path: Path) -> None:
    cell = Cell(tmp_path, desk_networks=OFFICE, desk_network_roles="department")
    move_to(cell, INSIDE)
    sign_in(cell, "department")
    move_to(cell, OUTSIDE)
    assert code_of(cell.get("/me")) == "unauthenticated"
    assert 401 not in {cell.post(path, {}).status_code for path in ("/cases", "/media")}
    assert cell.get("/me", token=cell.token("department", department="CGJ")).status_code == 200
    move_to(cell, INSIDE)
    assert cell.get("/me").status_code == 200


def test_an_undeclared_proxy_in_the_office_does_not_admit_everybody(tmp_path: Path) -> None:
    cell = Cell(tmp_path, desk_networks=OFFICE)
    move_to(cell, INSIDE, HTTP_X_FORWARDED_FOR=OUTSIDE)
    assert "QIAOTOU_TRUSTED_PROXIES" in sign_in(cell, "clerk").get_json()["detail"]


@pytest.mark.parametrize(("networks", "outcome"), [("", "succeeded"), (OFFICE, "address_not_allowed")])
def test_production_tells_clients_apart_behind_an_undeclared_proxy_but_admits_none_by_address(
    tmp_path: Path, networks: str, outcome: str
) -> None:
    app = create_app(
        GatewaySettings(media_dir=str(tmp_path), mode="production", file_key="k" * 32), FakeRpc()
    )
    cell = Cell(tmp_path, app=app, desk_networks=networks)
    move_to(cell, "127.0.0.1", HTTP_X_FORWARDED_FOR=f"{OUTSIDE}, {INSIDE}")
    sign_in(cell, "clerk")
    assert [(each.address, each.outcome) for each in cell.sign_ins.kept] == [(INSIDE, outcome)]


def test_behind_a_proxy_only_the_address_that_it_added_counts(tmp_path: Path) -> None:
    app = create_app(GatewaySettings(media_dir=str(tmp_path), trusted_proxies=1), FakeRpc())
    cell = Cell(tmp_path, app=app, desk_networks=OFFICE, trusted_proxies=1)
    for forwarded in (f"{INSIDE}, {OUTSIDE}", INSIDE):
        move_to(cell, "127.0.0.1", HTTP_X_FORWARDED_FOR=forwarded)
        sign_in(cell, "clerk")
    assert [(each.address, each.outcome) for each in cell.sign_ins.kept] == [
        (OUTSIDE, "address_not_allowed"),
        (INSIDE, "succeeded"),
    ]


@pytest.mark.parametrize(
    "setting",
    [{"desk_networks": "10.0.0.300"}, {"desk_idle_minutes": -1}, {"desk_network_roles": "resident"}],
)
def test_a_mistyped_setting_is_named(setting: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match=next(iter(setting)).upper()):
        DeskRules(GatewaySettings(**setting))


def test_a_failure_names_its_account_but_never_what_was_typed(cell: Cell) -> None:
    unknown = sign_in(cell, RemoteRefusal("wrong_credentials"))
    cell.rpc.tell("registry", "login_owner", account_of("clerk"))
    assert sign_in(cell, RemoteRefusal("wrong_credentials")).data == unknown.data
    assert [each.login for each in cell.sign_ins.kept] == ["", "zhang.san"]


def test_neither_a_resident_nor_the_question_for_a_code_is_recorded(cell: Cell) -> None:
    sign_in(cell, "resident")
    sign_in(cell, RemoteRefusal("code_needed"))
    assert cell.sign_ins.kept == []
