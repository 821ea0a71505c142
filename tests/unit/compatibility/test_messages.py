"""What is a break of a message that lies in a queue or a table."""

import msgspec
import pytest

from contracts.events import ALL
from devtools.compatibility.messages import find_breaks
from tests.contract import goldens

EVENT = goldens.on_the_bus()[0]


class Receipt(msgspec.Struct, kw_only=True):
    case_id: str
    state: str


class Wider(Receipt, kw_only=True):
    version: int = 0


class Poorer(msgspec.Struct, kw_only=True):
    case_id: str


class Stricter(Receipt, kw_only=True):
    version: int


RELEASED = {"intake.receipt": {"case_id": "1", "state": "open"}}


@pytest.mark.parametrize(
    ("today", "said"),
    [
        ({"intake.receipt": Poorer}, "$.state is lost"),
        ({"intake.receipt": Stricter}, "Object missing required field `version`"),
        ({"intake.other": Poorer}, "nothing reads it any more"),
    ],
)
def test_a_message_that_is_not_read_whole_is_a_break(today: dict[str, type], said: str) -> None:
    assert [each.what for each in find_breaks(RELEASED, today, answers=today)] == [said]


@pytest.mark.parametrize("today", [{"intake.receipt": Wider}, {"intake.new_name": Receipt}])
def test_a_new_field_and_another_name_of_an_answer_are_none(today: dict[str, type]) -> None:
    assert list(find_breaks(RELEASED, today, answers=today)) == []


def test_an_event_is_known_by_its_type_and_read_out_of_its_envelope() -> None:
    released = {EVENT.name: msgspec.json.decode(EVENT.wire)}
    assert list(find_breaks(released, {EVENT.name: type(EVENT.body)}, answers={})) == []
    another = next(each for each in ALL if each is not type(EVENT.body))
    assert [each.where for each in find_breaks(released, {EVENT.name: another}, answers={})] == [EVENT.name]
