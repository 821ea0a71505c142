"""Open pages hear of what concerns them, and the gateway is free of them."""

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from uuid import UUID

import msgspec
import pytest

from chassis.principal import DEVICE_CASES, Principal
from chassis.refusal import Unavailable
from contracts.envelope import join
from contracts.governance.events import DecisionMoved
from contracts.procedures import UNRESTRICTED, Restriction
from contracts.registry.events import AccountOpened, AccountSignedOut
from contracts.vocabulary import Role
from gateway.live.changes import Change, concerns, encode_change, read
from gateway.live.passing import build_handoff_body
from gateway.live.streams import LIFETIME_S, StreamHandoff
from tests.component.gateway.pages import Pages, somebody

CASE = UUID("11111111-1111-5111-8111-111111111111")
REPORTER = UUID("33333333-3333-5333-8333-333333333333")
CHANGE = Change(
    restriction=UNRESTRICTED,
    case_id=CASE,
    community="c01",
    grid="c01-g01",
    at="2026-03-02T11:30:00Z",
    reporter_id=REPORTER,
    lead="CGJ",
)


@pytest.mark.parametrize(
    ("principal", "told"),
    [
        (somebody("dispatcher"), True),
        (somebody("clerk", community="c01"), True),
        (somebody("clerk", community="c02"), False),
        (somebody("grid_worker", grid="c01-g01"), True),
        (somebody("grid_worker", grid="c01-g02", community="c01"), False),
        (somebody("department", department="CGJ"), True),
        (somebody("department", department="ZJJ"), False),
        (somebody("department", department="JD", area="s01 c01"), True),
        (somebody("department", department="JD", area="s02 c02"), False),
        (somebody("resident", subject=str(REPORTER)), True),
        (somebody("resident", subject=str(REPORTER), unconfirmed_since="2026-03-03T00:00:00Z"), False),
        (somebody("resident"), False),
    ],
)
def test_only_those_are_told_whom_a_change_concerns(principal: Principal, *, told: bool) -> None:
    assert concerns(principal, CHANGE) is told


@pytest.mark.parametrize("limit", [{"confidential": True}, {"blames_street": True}])
def test_a_street_is_not_told_of_a_case_that_it_may_not_read(limit: dict[str, bool]) -> None:
    change = msgspec.structs.replace(CHANGE, restriction=msgspec.structs.replace(UNRESTRICTED, **limit))
    assert not concerns(somebody("department", department="JD", area="s01 c01"), change)


@pytest.mark.parametrize(
    ("facts", "gets_id"),
    [
        ({}, True),
        ({"watch_alarm": True}, False),
        ({"place_unconfirmed": True}, False),
        ({"order_id": REPORTER}, False),
    ],
)
def test_a_street_gets_no_id_of_what_may_be_an_alarm_or_at_an_unconfirmed_place(
    pages: Pages, facts: dict[str, object], *, gets_id: bool
) -> None:
    street, handler = (
        pages.connect(somebody("department", department=each, area="s01 c01")) for each in ("JD", "CGJ")
    )
    pages.tell(msgspec.structs.replace(CHANGE, **facts))
    assert [str(CASE).encode() in each.recv(4096) for each in (street, handler)] == [gets_id, True]


@pytest.mark.parametrize(
    ("principal", "told"),
    [
        (somebody("resident", community="c01"), True),
        (somebody("resident", community="c02"), False),
        (somebody("department", department="CGJ"), False),
        (somebody("dispatcher"), True),
    ],
)
def test_a_community_is_told_of_what_it_decides(principal: Principal, *, told: bool) -> None:
    event = DecisionMoved(decision_id=CASE, community="c01", at=datetime(2026, 3, 2, tzinfo=UTC))
    (step,) = read(msgspec.json.encode({"data": event}))
    assert concerns(principal, step) is told
    name, data = encode_change(step).splitlines()[:2]
    assert name == b"event: decision"
    assert json.loads(data.removeprefix(b"data: ")) == {
        "decision_id": str(CASE),
        "at": "2026-03-02T00:00:00Z",
    }


def test_an_event_of_something_else_is_no_change() -> None:
    assert read(b'{"data": {"person_id": "x"}}') == []
    assert read(msgspec.json.encode({"data": CHANGE, "type": "intake.case.closed.v1"})) == [CHANGE]


def test_a_message_of_several_events_has_the_changes_of_each() -> None:
    change, other = msgspec.json.encode({"data": CHANGE}), b'{"data": {"person_id": "x"}}'
    assert read(join([change, other, change])) == [CHANGE, CHANGE]


@pytest.fixture
def pages(tmp_path: Path) -> Iterator[Pages]:
    with closing(Pages(tmp_path / "live.sock")) as made:
        yield made


def test_a_page_is_told_by_id_and_the_gateways_handle_is_free(pages: Pages) -> None:
    worker = pages.connect(somebody("grid_worker", grid="c01-g01"))
    stranger = pages.connect(somebody("resident"))
    pages.streams.broadcast([CHANGE])
    pages.streams.turn(0)
    head, _, told = worker.recv(4096).partition(b"\r\n\r\n")
    assert head.startswith(b"HTTP/1.1 200 OK")
    assert json.loads(told.partition(b"data: ")[2])["case_id"] == str(CASE)
    assert b"data:" not in stranger.recv(4096)


def test_a_shared_phone_is_not_told_the_id_of_another_devices_private_matter(pages: Pages) -> None:
    his, hers = (
        pages.connect(
            Principal(subject=str(REPORTER), roles=frozenset({"resident"}), scope={DEVICE_CASES: ids})
        )
        for ids in ("", str(CASE))
    )
    pages.streams.broadcast([msgspec.structs.replace(CHANGE, restriction=Restriction(confidential=True))])
    pages.streams.turn(0)
    assert [str(CASE).encode() in each.recv(4096) for each in (his, hers)] == [False, True]


def test_a_page_that_has_gone_and_one_that_is_too_old_are_let_go(pages: Pages) -> None:
    gone, old = pages.connect(somebody("dispatcher")), pages.connect(somebody("dispatcher"))
    gone.close()
    pages.streams.turn(0)
    assert len(pages.streams) == 1
    pages.seconds += LIFETIME_S + 1
    pages.streams.turn(0)
    assert len(pages.streams) == 0
    assert old.recv(4096).endswith(b"retry: 3000\n\n")
    assert old.recv(4096) == b""


@pytest.mark.parametrize(
    ("event", "ends"),
    [
        (AccountSignedOut(account_id=REPORTER), True),
        (AccountOpened(account_id=REPORTER, roles=()), True),
        (AccountOpened(account_id=REPORTER, roles=(Role.RESIDENT,), community="c02"), True),
        (AccountOpened(account_id=REPORTER, roles=(Role.RESIDENT,), community="c01"), False),
        (AccountSignedOut(account_id=CASE), False),
    ],
    ids=["signed out", "closed", "moved", "unchanged", "somebody else"],
)
def test_a_stream_ends_with_the_account_that_it_was_opened_for(
    pages: Pages, event: object, *, ends: bool
) -> None:
    browser = pages.connect(somebody("resident", subject=str(REPORTER), community="c01"))
    pages.streams.broadcast([*read(msgspec.json.encode({"data": event})), CHANGE])
    pages.streams.turn(0)
    assert (len(pages.streams) == 0, b"data:" not in browser.recv(4096)) == (ends, ends)


def test_without_the_process_that_serves_them_live_changes_are_unavailable(tmp_path: Path) -> None:
    with pytest.raises(Unavailable):
        build_handoff_body({}, StreamHandoff(somebody("resident")), address=str(tmp_path / "nobody.sock"))


def test_an_overview_reaches_cockpits_alone_and_one_that_opens_wants_it(pages: Pages) -> None:
    other, cockpit = (
        pages.connect(somebody("dispatcher")),
        pages.connect(somebody("inspector"), overview=True),
    )
    assert pages.overviews_wanted == 1
    assert pages.streams.watcher() == somebody("inspector")
    pages.streams.show(b"event: overview\ndata: {}\n\n")
    pages.streams.turn(0)
    assert cockpit.recv(4096).endswith(b"\n\nevent: overview\ndata: {}\n\n")
    assert b"overview" not in other.recv(4096)
