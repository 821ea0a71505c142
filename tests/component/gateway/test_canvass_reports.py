"""The gateway reports a failed answer of a canvass once, whatever has become of its category."""

from datetime import UTC, datetime
from uuid import uuid4

import pytest

from chassis.rpc_client import RemoteRefusal
from contracts.intake.commands.cases import ReportCase
from contracts.intake.views.cases import Channel
from gateway.routes.registry import canvasses


def categories_sent(monkeypatch: pytest.MonkeyPatch, *refusals: str) -> list[str | None]:
    sent: list[str | None] = []

    def send(report: ReportCase, _answer: object) -> tuple[None, None]:
        sent.append(report.category)
        if len(sent) <= len(refusals):
            raise RemoteRefusal(refusals[len(sent) - 1])
        return None, None

    monkeypatch.setattr(canvasses, "send_pair", send)
    monkeypatch.setattr(canvasses, "send_command", lambda _answer: None)
    canvasses._report_and_answer(
        ReportCase(
            command_id=uuid4(),
            case_id=uuid4(),
            occurred_at=datetime.now(UTC),
            channel=Channel.APP,
            category="0401",
        ),
        None,
    )
    return sent


def test_a_case_from_an_earlier_attempt_is_enough(monkeypatch: pytest.MonkeyPatch) -> None:
    assert categories_sent(monkeypatch, "conflict") == ["0401"]


def test_a_closed_category_does_not_lose_the_case(monkeypatch: pytest.MonkeyPatch) -> None:
    assert categories_sent(monkeypatch, "unknown_category") == ["0401", None]


def test_a_refused_case_refuses_the_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(RemoteRefusal):
        categories_sent(monkeypatch, "forbidden", "forbidden")
