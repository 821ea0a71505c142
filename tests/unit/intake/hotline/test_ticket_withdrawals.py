"""The city reads the text with which the hotline withdrew a ticket."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from contracts.intake.views.hotline import TicketWithdrawal
from services.intake.hotline.ticket_results import find_withdrawal

AT = datetime(2026, 3, 2, 9, tzinfo=UTC)


@pytest.mark.parametrize(
    ("story", "words"),
    [
        ("hotline add_text 又来电, hotline add_text 属郊区, hotline withdraw", "属郊区"),
        ("hotline add_text 属郊区, dispatcher add_text 已核实, hotline withdraw", "属郊区"),
        ("hotline add_text 又来电, reporter withdraw", None),
        ("hotline add_text 属郊区, hotline withdraw, hotline restore, hotline withdraw", None),
        ("hotline add_text 属郊区, hotline withdraw, reporter restore, system lapse", None),
        ("hotline add_text, hotline withdraw", None),
    ],
)
def test_only_the_hotlines_last_text_before_its_withdrawal_counts(story, words):
    entries = [
        SimpleNamespace(at=AT, role=role, step=step, detail={"text": text[0]} if text else {})
        for role, step, *text in map(str.split, story.split(","))
    ]
    assert find_withdrawal(entries) == (words and TicketWithdrawal(text=words, at=AT))
