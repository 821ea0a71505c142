"""The timers of an order, and the yellow and red cards 黄牌, 红牌 that they issue. Pure."""

from datetime import datetime

import msgspec

from contracts.dispatch.events import WorkOrderCardShown
from contracts.vocabulary import Card
from services.dispatch.deadline.deadline import find_next_card
from services.dispatch.deadline.timers import Timer, TimerKind
from services.dispatch.work_order.decision import StepOutcome, build_events
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.work_order import WorkOrder

# Not a step of the table, as the state stays the same.
CARD_SHOWN = "card_shown"  # 亮牌
_OF_CARD = {Card.YELLOW: TimerKind.YELLOW, Card.RED: TimerKind.RED}


def show_card(order: WorkOrder, department: str, *, now: datetime) -> StepOutcome | None:
    """Issue the next card for a department's part; None if none is due or the order is suspended.

    If the due time has already passed, the yellow card is skipped.
    """
    party = order.party(department)
    if party is None or not party.is_open or not order.is_running:
        return None
    following = find_next_card(party.term)
    if following is None or now <= following[1]:
        return None
    card = Card.RED if now > party.term.due_at else following[0]
    term = msgspec.structs.replace(party.term, card=card)
    parties = tuple(
        msgspec.structs.replace(each, term=term) if each is party else each for each in order.parties
    )
    shown = msgspec.structs.replace(
        order, parties=parties, emitted=order.emitted + (not order.sandbox), version=order.version + 1
    )
    events = build_events(WorkOrderCardShown, shown, at=now, party=department, card=card, due_at=term.due_at)
    return StepOutcome(shown, events, detail={"party": department, "card": card.value})


def list_timers(order: WorkOrder) -> tuple[Timer, ...]:
    """Return the timers of an order, earliest first.

    They offer an unsigned order again, issue the next card of each open part, or end a suspension.
    """
    timers = []
    if order.state is State.OFFERED and order.again_at is not None:
        timers.append(Timer(order.again_at, TimerKind.OFFER_AGAIN, order.lead))
    if order.state is State.SUSPENDED and order.review_at is not None:
        timers.append(Timer(order.review_at, TimerKind.RESUME, order.lead))
    for party in order.parties if order.is_running else ():
        card = find_next_card(party.term) if party.is_open else None
        if card is not None:
            timers.append(Timer(card[1], _OF_CARD[card[0]], party.department))
    return tuple(sorted(timers))
