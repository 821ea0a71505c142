"""The demo's civil affairs bureau decides applications."""

from contextlib import closing
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from demo.auto_replies import DELAY_S, AutoReplies
from demo.life import service
from demo.life.setting import Days, get_head_id
from tests.e2e.district import eventually
from tests.e2e.planting import posted

pytestmark = pytest.mark.extended

CLERK = "clerk-c02"


def test_the_demos_bureau_approves_by_itself_while_nobody_plays_it(district, monkeypatch) -> None:
    monkeypatch.setattr(
        service, "get_elder_id", get_head_id
    )  # a test cell has its old parents in other flats
    clerk, now = district.person(CLERK), datetime.now(UTC)
    service.take_applications(SimpleNamespace(post=lambda _, *request: posted(clerk, *request)), Days(now))
    case_id = clerk.get("/applications").json()["items"][0]["case_id"]
    eventually(lambda: clerk.get(f"/cases/{case_id}").json()["due_at"], bool)
    with closing(AutoReplies(district.cell, now)) as replies:
        for step in range(3):
            (order,) = eventually(
                lambda: [each for each in replies.list_open_orders() if each.lead == "MZJ"], bool
            )
            replies.advance(order, step * DELAY_S)
    clerk.case_when(case_id, "answered", within_s=30)
    assert (
        clerk.get(f"/cases/{case_id}/proceeding").json()["proceeding"]["conclusion"]["finding"] == "approved"
    )
