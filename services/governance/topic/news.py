"""Tells those who raised or supported a topic what becomes of it, up to the completion of its work."""

from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventRoute, on
from contracts.governance.events import TopicAdvanced, TopicNews
from contracts.governance.views.hearings import HearingState
from contracts.intake.events import CaseEvent
from services.governance.decided_work.handlers import track_case
from services.governance.decided_work.repository import WorkItems
from services.governance.decided_work.work import CARRIED_OUT, ENDINGS
from services.governance.live_notices import publish_news
from services.governance.topic import course
from services.governance.topic.repository import Supports, Topics

_AT_ONCE = 1000
_OF_HEARING = {
    HearingState.NOTICED: TopicNews.HEARING_ANNOUNCED,
    HearingState.CANCELLED: TopicNews.HEARING_CANCELLED,
    HearingState.REPORT_PUBLISHED: TopicNews.HEARD,
    HearingState.DISPATCHED: TopicNews.HANDED_ON,
    HearingState.NO_ACTION: TopicNews.NO_ACTION,
}


def tell(topic_id: UUID | None, news: TopicNews, uow: UnitOfWork, *, by: UUID | None = None) -> None:
    """Publish news of a topic, if there is one, for its followers except the account `by` that caused it."""
    topic = None if topic_id is None else uow.store(Topics).get(topic_id)
    if topic is None:
        return
    persons = sorted({topic.raised_by, *uow.store(Supports).supporters(topic.id)} - {by})
    for first in range(0, len(persons), _AT_ONCE):
        some = tuple(persons[first : first + _AT_ONCE])
        publish_news(TopicAdvanced(topic_id=topic.id, news=news, persons=some, at=uow.now), topic.id, uow)


def tell_outcome(topic_id: UUID, uow: UnitOfWork, *, adopted: bool) -> None:
    """Publish what an assembly or a vote has decided on a topic."""
    tell(topic_id, TopicNews.ADOPTED if adopted else TopicNews.REJECTED, uow, by=uow.principal.account)


def tell_of_hearing(topic_id: UUID, before: HearingState, after: HearingState, uow: UnitOfWork) -> None:
    """Publish a formal hearing's change of state, if it is news."""
    news = _OF_HEARING.get(after)
    if before is HearingState.DRAFT:
        # Nobody knew of a draft, and a notice may open the registration at once.
        news = None if after is HearingState.CANCELLED else TopicNews.HEARING_ANNOUNCED
    if news is not None and after is not before:
        tell(topic_id, news, uow, by=uow.principal.account)


def case_ended(event: CaseEvent, uow: UnitOfWork) -> None:
    """Track the end of a case, and publish the completion if it was the last open work of a topic.

    A case that is reopened and closed again is no news; work that was handed on later is.
    """
    item = uow.store(WorkItems).get(event.case_id)
    track_case(event, uow)
    topic_id = None if item is None or item.done else course.topic_of(uow.connection, item.origin_id)
    # The topic's lock makes the later of two cases that end together see the earlier one.
    topic = None if topic_id is None else uow.store(Topics).get(topic_id)
    if topic is None:
        return
    work = uow.store(WorkItems).of_all(course.origins_of(uow.connection, topic.id))
    new = [each for each in work if topic.completed_at is None or each.certified_at > topic.completed_at]
    if new and all(each.done for each in work):
        uow.store(Topics).put(topic.id, replace(topic, completed_at=uow.now))
        is_carried_out = all(each.case_state in CARRIED_OUT for each in new)
        tell(topic.id, TopicNews.COMPLETED if is_carried_out else TopicNews.WORK_ENDED, uow)


EVENTS: tuple[EventRoute, ...] = tuple(
    on(event, case_ended, loads=((WorkItems, attrgetter("case_id")),)) for event in ENDINGS
)
