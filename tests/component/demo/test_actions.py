"""The API and the bus take everything that the plan has people and departments send."""

import io
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from uuid import UUID, uuid5

import msgspec
import pytest
from PIL import Image

from contracts import department as bus
from demo.actions import ActionExecutor
from demo.pictures import PAPER, SIZE, render_picture
from demo.plans.plan import Plan
from demo.plans.planned_case import SENT_BY_DEPARTMENTS, Action, ActionKind, PlannedCase
from gateway.auth.limits import limiter
from tests.component.gateway.cell import Cell, code_of
from tests.unit.demo.plans import planned

SPACE = UUID("6f1b6a52-0c3f-5c1e-9a53-2f5f9f1d7a10")
PLAN = planned(7, 0.3)
# A department only sends a message for these.
WITHOUT_REQUEST = {ActionKind.SIGN, ActionKind.ASK_SUSPENSION}
MESSAGES = {each.type: each for each in bus.FROM_DEPARTMENT}


class FakeCell:
    """Users with a client, and departments with orders: they record what is requested and sent."""

    def __init__(self) -> None:
        self.asked: list[tuple[str, dict[str, Any], str, str]] = []
        self.sent: list[tuple[str, str, dict[str, Any]]] = []
        self.client = self

    def post(self, path: str, body: dict[str, Any], *, token: str, key: str) -> dict[str, Any]:
        self.asked.append((path, body, token, key))
        made = str(uuid5(SPACE, key))
        return {
            "case_id": made,
            "state": "classified",
            "caller": made,
            "result_id": made,
            "statement_id": made,
            "sha256": "0" * 64,
            "meeting_id": made,
        }

    def get(self, _path: str, *, token: str) -> dict[str, Any]:
        assert token == "dispatcher"
        items = [{"case_id": each, "item_id": each, "outcome": None} for each in self._cases()]
        return {"waiting": [], "meetings": [{"meeting_id": str(SPACE), "items": items}]}

    def token(self, who: str) -> str:
        return who

    def upload_id(self, who: str, name: str) -> str:
        return str(uuid5(SPACE, f"{who} {name}"))

    def wait_for_order(self, code: str, case_id: str, cycle: int, **_: float) -> str:
        return str(uuid5(UUID(case_id), f"{code} {cycle}"))

    def send(self, code: str, kind: str, _order_id: str, data: dict[str, Any]) -> None:
        self.sent.append((code, kind, data))

    def _cases(self) -> Iterator[str]:
        return (str(uuid5(SPACE, key)) for path, _, _, key in self.asked if path.endswith("/cases"))


@pytest.fixture(scope="module")
def done() -> list[tuple[PlannedCase, Action, FakeCell]]:
    return list(_done(PLAN))


def _done(plan: Plan) -> Iterator[tuple[PlannedCase, Action, FakeCell]]:
    cell = FakeCell()
    executor = ActionExecutor(cell, cell, run="test", timeout_s=0.0)  # type: ignore[arg-type]
    for case in plan.cases:
        for number, action in enumerate(case.actions):
            before = len(cell.asked), len(cell.sent)
            executor.execute(case, number, plan.slots[action.slot])
            step = FakeCell()
            step.asked, step.sent = cell.asked[before[0] :], cell.sent[before[1] :]
            yield case, action, step


def test_the_api_takes_every_request_of_the_plan(
    done: list[tuple[PlannedCase, Action, FakeCell]], tmp_path: Path
) -> None:
    """The services are away: the gateway answers that they are unavailable once it has accepted a request."""
    gateway = Cell(tmp_path)
    gateway.rpc.is_away = True
    requests = {}
    for case, action, step in done:
        for path, body, login, _ in step.asked:
            assert login == action.by, case.key
            requests[action.kind, *sorted(body)] = (case, path, body, login)
    assert {kind for kind, *_ in requests} >= set(ActionKind) - {ActionKind.EXCUSE_PART, *WITHOUT_REQUEST}
    for case, path, body, login in requests.values():
        response = gateway.post(path.removeprefix("/api/v1"), body, token=_token(gateway, login, case))
        assert code_of(response) in ("unavailable", "unknown_media"), (path, body, response.data)
    limiter.reset()


def _token(gateway: Cell, login: str, case: PlannedCase) -> str:
    if login.isupper():
        return gateway.token("department", department=login)
    if login.startswith("officer-"):
        return gateway.token("department", department=login.removeprefix("officer-").upper())
    role = {"worker": "grid_worker"}.get(login.partition("-")[0], login.partition("-")[0])
    return gateway.token(role, community=case.community, grid=case.grid)


def test_the_bus_takes_what_departments_send_and_nothing_else_is_sent(
    done: list[tuple[PlannedCase, Action, FakeCell]],
) -> None:
    for _, action, step in done:
        assert len(step.sent) == (action.kind in SENT_BY_DEPARTMENTS)
        for code, kind, data in step.sent:
            assert code == action.by
            msgspec.convert(data, MESSAGES[kind])


def test_each_action_has_its_own_idempotency_key(done: list[tuple[PlannedCase, Action, FakeCell]]) -> None:
    keys = [(token, key) for _, _, step in done for _, _, token, key in step.asked]
    assert len(set(keys)) == len(keys)


def test_the_evidence_is_small_photos_or_a_pdf() -> None:
    names = {
        name
        for case in PLAN.cases
        for action in case.actions
        for name in (*action.evidence, *action.evidence_before)
    }
    assert PAPER in names
    contents = {name: render_picture(name) for name in names}
    assert len(set(contents.values())) == len(names)
    assert contents.pop(PAPER).startswith(b"%PDF")
    for content in contents.values():
        assert Image.open(io.BytesIO(content)).size == SIZE
        assert len(content) < 20_000


def test_nobody_uses_a_picture_twice_for_one_case() -> None:
    for case in PLAN.cases:
        shown = [
            (action.by, name)
            for action in case.actions
            if action.kind not in SENT_BY_DEPARTMENTS
            for name in action.evidence
        ]
        assert len(set(shown)) == len(shown), case.key
