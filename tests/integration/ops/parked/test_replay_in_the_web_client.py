"""Operators have a parked message handled again in the web client, by the rules of `./qiaotou parked`."""

import pytest

from chassis.context import Context
from chassis.principal import Principal
from chassis.processing import parking
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.envelope import uuid7
from contracts.parked import ListParked, ReplayParked
from contracts.vocabulary import Role
from ops.parked.repository import ParkedMessages
from services.parked import list_parked, replay_parked
from tests.integration.ops.works import Works, a_lamp

LI = Principal(subject=str(uuid7()), roles=frozenset({Role.OPERATOR}))
CLERK = Principal(subject=str(uuid7()), roles=frozenset({Role.CLERK}))


def ask(works: Works, key: str, *, who: Principal = LI) -> None:
    asked = ReplayParked(command_id=uuid7(), key=key, because="mended")
    with works.database.transaction(Context(correlation_id="", principal=who)) as uow:
        replay_parked(asked, uow)
        uow.flush()


def test_a_message_is_handled_again_and_who_asked_stays_on_record(works: Works, lot: ParkedMessages) -> None:
    """Seen failing: without `ASKED` in the query of `chassis.processing.replay`."""
    works.take(a_lamp(1), a_lamp(2))
    [parked] = list_parked(works.database, LI, ListParked()).items
    assert (parked.reason, parked.waiting, parked.obstacle) == ("handler: KeyError", 1, None)
    # It fails again, and is parked again.
    ask(works, parked.key)
    works.replay()
    assert [each.reason for each in lot.all()] == ["handler: KeyError"]
    works.poisoned = False
    ask(works, parked.key)
    with pytest.raises(IllegalTransition):
        ask(works, parked.key)
    works.replay()
    assert (lot.all(), works.rows("inbox_waiting")) == ([], 0)
    assert lot.all(settled=True)[0].settled_by == LI.subject
    assert [(each.settled_by, each.because, each.reason, each.stands) for each in lot.history()] == [
        (LI.subject, "mended", "handler: KeyError", True)
    ] * 2
    with pytest.raises(IllegalTransition):
        ask(works, parked.key)


def test_what_must_not_be_handled_again_is_not(works: Works, lot: ParkedMessages) -> None:
    parking.park(works.database, a_lamp(1), reason=parking.FORK)
    [parked] = list_parked(works.database, LI, ListParked()).items
    assert parked.obstacle == "fork"
    with pytest.raises(IllegalTransition):
        ask(works, parked.key)
    with pytest.raises(NotFound):
        ask(works, "unknown")
    for refused in (
        lambda: ask(works, parked.key, who=CLERK),
        lambda: list_parked(works.database, CLERK, ListParked()),
    ):
        with pytest.raises(Forbidden):
            refused()
    assert lot.history() == []
