"""Command handlers for small hearings."""

from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, NotFound
from contracts.governance.commands import courtyard as commands
from contracts.governance.events import CourtyardChanged, TopicNews
from contracts.governance.views.courtyard import SmallHearingReceipt
from contracts.vocabulary import CourtyardNews, Role
from services.governance import metrics
from services.governance.authority import Actor, authorize_actor
from services.governance.concerned import list_current_codes
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.work import Origin, Source
from services.governance.live_notices import notify_pages, publish_news
from services.governance.record import Record, RecordEntry
from services.governance.reference.reorganisations import refuse_if_ended
from services.governance.small_hearing import small_hearing as steps
from services.governance.small_hearing.repository import SmallHearings
from services.governance.small_hearing.small_hearing import SmallHearing
from services.governance.topic.news import notify_followers
from services.governance.topic.repository import Topics
from services.governance.topic.topic import require_in_community


def announce(message: commands.AnnounceSmallHearing, uow: UnitOfWork) -> SmallHearingReceipt:
    """通知: announce a small hearing.

    Raises: Forbidden, Conflict, UnknownTopic, Invalid, TextTooShort, TextTooLong.
    """
    by = authorize_actor(uow.principal, Role.COMMITTEE)
    refuse_if_ended(by.community, uow)
    if uow.store(SmallHearings).get(message.small_hearing_id) is not None:
        raise Conflict
    if message.topic_id is not None:
        require_in_community(uow.store(Topics).get(message.topic_id), by.community)
    announced = steps.announce(message, community=by.community, now=uow.now)
    _notify_households(announced, CourtyardNews.INVITED, uow)
    notify_followers(announced.topic_id, TopicNews.HEARING_ANNOUNCED, uow, by=by.account_id)
    return _save(announced, uow, step="announce", by=by)


def correct(message: commands.CorrectSmallHearing, uow: UnitOfWork) -> SmallHearingReceipt:
    """更正通知: correct the notice.

    Raises: NotFound, Forbidden, Conflict, Invalid, TextTooShort, TextTooLong.
    """
    found, by = _load(message.small_hearing_id, uow)
    corrected = steps.correct(found, message, now=uow.now)
    if corrected.held_at > uow.now:
        _notify_of_correction(found, corrected, uow)
    return _save(corrected, uow, step="correct", by=by)


def record(message: commands.RecordSmallHearing, uow: UnitOfWork) -> SmallHearingReceipt:
    """记录: write or correct the record of what was said and agreed.

    Raises: NotFound, Forbidden, Conflict, TooEarly, UnknownGrid, UnknownCategory, TextTooShort.
    """
    found, by = _load(message.small_hearing_id, uow)
    recorded = steps.record(found, message, now=uow.now)
    source = Source(Origin.SMALL_HEARING, found.id, found.community, by.account_id, uow.now)
    commission_all(message.actions, source, uow, added_by=message.command_id)
    if found.state is not recorded.state:
        notify_followers(found.topic_id, TopicNews.HEARD, uow, by=by.account_id)
    return _save(recorded, uow, step="record", by=by)


def cancel(message: commands.CancelSmallHearing, uow: UnitOfWork) -> SmallHearingReceipt:
    """取消: cancel a small hearing. Raises: NotFound, Forbidden, Conflict, TextTooShort, TextTooLong."""
    found, by = _load(message.small_hearing_id, uow)
    cancelled = steps.cancel(found, message.reason)
    if found.held_at > uow.now:
        _notify_households(found, CourtyardNews.CANCELLED, uow)
    notify_followers(found.topic_id, TopicNews.HEARING_CANCELLED, uow, by=by.account_id)
    return _save(cancelled, uow, step="cancel", by=by)


def _notify_of_correction(before: SmallHearing, after: SmallHearing, uow: UnitOfWork) -> None:
    """Notify households of a corrected notice.

    Those already invited are notified if the time or venue changed, or a place was removed. Added places get
    an invitation.
    """
    invited = set(list_current_codes(before.places))
    is_moved = (after.held_at, after.venue) != (before.held_at, before.venue)
    if is_moved or not invited <= set(list_current_codes(after.places)):
        _notify_households(before, CourtyardNews.MOVED, uow)
    if added := tuple(each for each in after.places if invited.isdisjoint(list_current_codes([each]))):
        _notify_households(replace(after, places=added), CourtyardNews.INVITED, uow)


def _notify_households(hearing: SmallHearing, news: CourtyardNews, uow: UnitOfWork) -> None:
    event = CourtyardChanged(
        matter_id=hearing.id, news=news, places=list_current_codes(hearing.places), at=uow.now
    )
    publish_news(event, hearing.id, uow)


def _load(small_hearing_id: UUID, uow: UnitOfWork) -> tuple[SmallHearing, Actor]:
    found = uow.store(SmallHearings).get(small_hearing_id)
    if found is None:
        raise NotFound
    return found, authorize_actor(uow.principal, Role.COMMITTEE, community=found.community)


def _save(hearing: SmallHearing, uow: UnitOfWork, *, step: str, by: Actor) -> SmallHearingReceipt:
    uow.store(SmallHearings).put(hearing.id, replace(hearing, version=hearing.version + 1))
    uow.store(Record).append(RecordEntry(hearing.id, uow.now, step, hearing.state, by.role, by.account_id))
    notify_pages(hearing.id, uow, community=hearing.community, version=hearing.version)
    uow.after_commit(metrics.CIVIC.labels("small_hearing", step).inc)
    return SmallHearingReceipt(small_hearing_id=hearing.id)


_LOADS = ((SmallHearings, attrgetter("small_hearing_id")),)

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.AnnounceSmallHearing, announce, loads=_LOADS),
    command(commands.CorrectSmallHearing, correct, loads=_LOADS),
    command(commands.RecordSmallHearing, record, loads=_LOADS),
    command(commands.CancelSmallHearing, cancel, loads=_LOADS),
)
