from types import SimpleNamespace
from unittest.mock import create_autospec

from chassis.processing.parking import SUSPECTED
from ops.parked.repository import ParkedMessages
from tools.fault import poison
from tools.fault.suspects import settle_suspects


def test_a_suspected_event_is_replayed_and_a_departments_reply_skipped() -> None:
    parked = create_autospec(ParkedMessages, instance=True)
    parked.all.return_value = [
        SimpleNamespace(key="event", reason=SUSPECTED, source="intake", remedy=None),
        SimpleNamespace(key="reply", reason=SUSPECTED, source=None, remedy="ask the department"),
        SimpleNamespace(key="poison", reason=SUSPECTED, source=poison.SOURCE, remedy=None),
        SimpleNamespace(key="failed", reason="handler: KeyError", source="intake", remedy=None),
    ]
    assert settle_suspects(parked) == 2
    assert [each.args for each in parked.replay.call_args_list] == [("event",)]
    assert [each.args for each in parked.skip.call_args_list] == [("reply",)]
