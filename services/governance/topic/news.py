"""Notifies those who raised or supported a topic of its progress, until its work is completed."""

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

_BATCH_SIZE = 1000
_OF_HEARING = {
    HearingState.NOTICED: TopicNews.HEARING_ANNOUNCED,
    HearingState.CANCELLED: TopicNews.HEARING_CANCELLED,
    HearingState.REPORT_PUBLISHED: TopicNews.HEARD,
    HearingState.DISPATCHED: TopicNews.HANDED_ON,
    HearingState.NO_ACTION: TopicNews.NO_ACTION,
}


def notify_followers(
    topic_id: UUID | None, news: TopicNews, uow: UnitOfWork, *, by: UUID | None = None
) -> None:
    """Publish news of a topic for its followers, except the account `by`. Does nothing without a topic."""
    topic = None if topic_id is None else uow.store(Topics).get(topic_id)
    if topic is None:
        return
    persons = sorted({topic.raised_by, *uow.store(Supports).list_supporters(topic.id)} - {by})
    for first in range(0, len(persons), _BATCH_SIZE):
        some = tuple(persons[first : first + _BATCH_SIZE])
        publish_news(TopicAdvanced(topic_id=topic.id, news=news, persons=some, at=uow.now), topic.id, uow)


def notify_of_outcome(topic_id: UUID, uow: UnitOfWork, *, adopted: bool) -> None:
    """Publish what an assembly or a vote has decided on a topic."""
    notify_followers(
        topic_id, TopicNews.ADOPTED if adopted else TopicNews.REJECTED, uow, by=uow.principal.account
    )


def notify_of_hearing(topic_id: UUID, before: HearingState, after: HearingState, uow: UnitOfWork) -> None:
    """Publish a formal hearing's change of state, if it is one that followers are notified of."""
    news = _OF_HEARING.get(after)
    if before is HearingState.DRAFT:
        # A draft was never public, and a notice may open the registration at once.
        news = None if after is HearingState.CANCELLED else TopicNews.HEARING_ANNOUNCED
    if news is not None and after is not before:
        notify_followers(topic_id, news, uow, by=uow.principal.account)


def track_case_end(event: CaseEvent, uow: UnitOfWork) -> None:
    """Record the end of a case. If it was a topic's last open work, notify the topic's followers.

    The followers are not notified again when a reopened case is closed. They are notified again when work
    that was added later is finished.
    """
    item = uow.store(WorkItems).get(event.case_id)
    track_case(event, uow)
    topic_id = None if item is None or item.done else course.find_topic_id(uow.connection, item.origin_id)
    # If two cases end at the same time, the topic's lock ensures that the second sees the first.
    topic = None if topic_id is None else uow.store(Topics).get(topic_id)
    if topic is None:
        return
    work = uow.store(WorkItems).list_for_decisions(course.list_origins(uow.connection, topic.id))
    new = [each for each in work if topic.completed_at is None or each.certified_at > topic.completed_at]
    if new and all(each.done for each in work):
        uow.store(Topics).put(topic.id, replace(topic, completed_at=uow.now))
        is_carried_out = all(each.case_state in CARRIED_OUT for each in new)
        notify_followers(topic.id, TopicNews.COMPLETED if is_carried_out else TopicNews.WORK_ENDED, uow)


EVENTS: tuple[EventRoute, ...] = tuple(
    on(event, track_case_end, loads=((WorkItems, attrgetter("case_id")),)) for event in ENDINGS
)
