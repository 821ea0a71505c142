"""Command handlers for the stages of a hearing: each loads, calls a pure step, and saves."""

from operator import attrgetter
from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands import hearings as commands
from contracts.governance.views.hearings import HearingReceipt, HearingState
from contracts.governance.views.topics import TopicState
from services.governance import metrics
from services.governance.authority import Actor, authorize, authorize_actor
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.repository import WorkItems
from services.governance.decided_work.work import Origin, Source
from services.governance.hearing import automatic, stages
from services.governance.hearing.errors import HearingExists, UnknownHearing, UnknownRegistration
from services.governance.hearing.guards import GuardInput
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import Step, roles_of
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.live_notices import notify_pages
from services.governance.record import Record, RecordEntry
from services.governance.topic import lifecycle as topic_lifecycle
from services.governance.topic.errors import UnknownTopic
from services.governance.topic.news import notify_of_hearing
from services.governance.topic.repository import Topics
from services.governance.topic.topic import record_hearing

_SYSTEM = "system"


def draft_hearing(message: commands.DraftHearing, uow: UnitOfWork) -> HearingReceipt:
    """拟定: draft a hearing.

    Raises: Forbidden, UnknownTopic, HearingExists, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = _build_draft(message, uow)
    return save(hearing, uow, step=Step.DRAFT, by=by)


def announce_hearing(message: commands.AnnounceHearing, uow: UnitOfWork) -> HearingReceipt:
    """发布听证公告: draft an automatic hearing and give notice of it.

    Raises: what `draft_hearing` and `notice_hearing` raise.
    """
    drafted, by = _build_draft(msgspec.convert(message, commands.DraftHearing, from_attributes=True), uow)
    drafted = msgspec.structs.replace(drafted, automatic=True)
    notice = msgspec.convert(message, commands.NoticeHearing, from_attributes=True)
    noticed = stages.give_notice(drafted, notice, build_guard_input(drafted, by, uow, notice=notice))
    save(drafted, uow, step=Step.DRAFT, by=by)
    return save(noticed.hearing, uow, step=Step.NOTICE, by=by)


def _build_draft(message: commands.DraftHearing, uow: UnitOfWork) -> tuple[Hearing, Actor]:
    """Authorize the caller and draft a hearing without saving it; return it with the actor."""
    topic = uow.store(Topics).get(message.topic_id)
    if topic is None:
        raise UnknownTopic
    by = authorize_actor(uow.principal, *roles_of(Step.DRAFT, None), community=topic.community)
    if uow.store(Hearings).get(message.hearing_id) is not None:
        raise HearingExists
    under_way = uow.store(Hearings).has_open_hearing(topic.id)
    return stages.draft(message, topic, under_way=under_way, by=by, now=uow.now), by


def edit_hearing(message: commands.EditHearing, uow: UnitOfWork) -> HearingReceipt:
    """修改草案: edit the draft.

    Raises: Forbidden, UnknownHearing, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.EDIT, uow)
    return save(
        stages.edit(hearing, message, build_guard_input(hearing, by, uow)), uow, step=Step.EDIT, by=by
    )


def notice_hearing(message: commands.NoticeHearing, uow: UnitOfWork) -> HearingReceipt:
    """公告: give public notice.

    Raises: Forbidden, UnknownHearing, IllegalTransition, NoticeTooShort, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.NOTICE, uow)
    noticed = stages.give_notice(hearing, message, build_guard_input(hearing, by, uow, notice=message))
    _save_registrations(noticed.registrations, uow)
    return save(noticed.hearing, uow, step=Step.NOTICE, by=by)


def correct_venue(message: commands.CorrectHearingVenue, uow: UnitOfWork) -> HearingReceipt:
    """更正地点: correct the venue.

    Raises: Forbidden, UnknownHearing, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.CORRECT_VENUE, uow)
    corrected = stages.correct_venue(hearing, message.venue, build_guard_input(hearing, by, uow))
    return save(corrected, uow, step=Step.CORRECT_VENUE, by=by)


def correct_title(message: commands.CorrectHearingTitle, uow: UnitOfWork) -> HearingReceipt:
    """更正标题: correct the title.

    Raises: Forbidden, UnknownHearing, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.CORRECT_TITLE, uow)
    corrected = stages.correct_title(hearing, message.title, build_guard_input(hearing, by, uow))
    return save(corrected, uow, step=Step.CORRECT_TITLE, by=by)


def lock_seats(message: commands.LockSeats, uow: UnitOfWork) -> HearingReceipt:
    """确定代表: draw the panel.

    Raises: Forbidden, UnknownHearing, IllegalTransition, or a guard's refusal.
    """
    hearing, by = load_for_step(message.hearing_id, Step.LOCK_SEATS, uow)
    locked = stages.lock_seats(
        hearing, build_guard_input(hearing, by, uow, public_value=message.public_value)
    )
    _save_registrations(locked.registrations, uow)
    return save(locked.hearing, uow, step=Step.LOCK_SEATS, by=by)


def move_hearing(message: commands.MoveHearing, uow: UnitOfWork) -> HearingReceipt:
    """Take a step whose only input is a reason.

    Raises: Forbidden, UnknownHearing, IllegalTransition, TextTooShort, TextTooLong, or a guard's refusal.
    """
    step = Step(message.step.value)
    hearing, by = load_for_step(message.hearing_id, step, uow)
    facts = build_guard_input(hearing, by, uow, work_open=_count_open_work(hearing, step, uow))
    return save(stages.take_plain_step(hearing, message.step, message.reason, facts), uow, step=step, by=by)


def write_minutes(message: commands.WriteMinutes, uow: UnitOfWork) -> HearingReceipt:
    """制作笔录: write the minutes.

    Raises: Forbidden, UnknownHearing, IllegalTransition, SignedBefore, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.WRITE_MINUTES, uow)
    written = stages.write_minutes(hearing, message.text, build_guard_input(hearing, by, uow))
    _save_registrations(written.registrations, uow)
    return save(written.hearing, uow, step=Step.WRITE_MINUTES, by=by)


def answer_opinion(message: commands.AnswerOpinion, uow: UnitOfWork) -> HearingReceipt:
    """答复意见: answer an opinion.

    Raises: Forbidden, UnknownHearing, UnknownOpinion, IllegalTransition, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.ANSWER_OPINION, uow)
    facts = build_guard_input(hearing, by, uow)
    answered = stages.answer_opinion(hearing, message.opinion_id, message.answer, message.reason, facts)
    return save(answered, uow, step=Step.ANSWER_OPINION, by=by)


def publish_report(message: commands.PublishReport, uow: UnitOfWork) -> HearingReceipt:
    """公布报告: publish the hearing's report, after which its topic may be decided.

    Raises: Forbidden, OpinionsUnanswered, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.PUBLISH_REPORT, uow)
    published = stages.publish_report(hearing, message.text, build_guard_input(hearing, by, uow))
    topic = uow.store(Topics).get(hearing.topic_id)
    if topic is not None and topic.state is TopicState.ADMITTED:
        role = authorize(
            uow.principal, topic.community, *topic_lifecycle.roles_of(topic_lifecycle.Step.HEAR, topic.state)
        )
        uow.store(Topics).put(topic.id, record_hearing(topic, hearing_id=hearing.id, by=role))
    return save(published, uow, step=Step.PUBLISH_REPORT, by=by)


def dispatch_hearing(message: commands.DispatchHearing, uow: UnitOfWork) -> HearingReceipt:
    """交办: assign the resulting work, as cases.

    Raises: Forbidden, UnknownHearing, IllegalTransition, UnknownGrid, UnknownCategory, TextTooShort,
    TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.DISPATCH, uow)
    dispatched = stages.dispatch(hearing, len(message.actions), build_guard_input(hearing, by, uow))
    source = Source(Origin.HEARING, hearing.id, hearing.community, by.account_id, uow.now)
    commission_all(message.actions, source, uow)
    return save(dispatched, uow, step=Step.DISPATCH, by=by)


def refer_to_assembly(hearing_id: UUID, title: str, uow: UnitOfWork, *, by: Actor) -> None:
    """提交居民会议: mark an automatic hearing as referred, once its topic is on an assembly's agenda."""
    hearing = uow.store(Hearings).get(hearing_id)
    if hearing is not None and hearing.automatic and hearing.state is HearingState.REPORT_PUBLISHED:
        facts = build_guard_input(hearing, by, uow)
        referred = stages.take_plain_step(hearing, commands.PlainStep.TO_ASSEMBLY, title, facts)
        save(referred, uow, step=Step.TO_ASSEMBLY, by=by)


def record_follow_up(message: commands.RecordFollowUp, uow: UnitOfWork) -> HearingReceipt:
    """记录落实情况: add a follow-up note.

    Raises: Forbidden, UnknownHearing, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.RECORD_FOLLOW_UP, uow)
    noted = stages.add_follow_up_note(hearing, message.text, build_guard_input(hearing, by, uow))
    return save(noted, uow, step=Step.RECORD_FOLLOW_UP, by=by)


def load_for_step(hearing_id: UUID, step: Step, uow: UnitOfWork) -> tuple[Hearing, Actor]:
    """Lock a hearing and authorize the caller for a step. Raises: UnknownHearing, Forbidden."""
    hearing = uow.store(Hearings).get(hearing_id)
    if hearing is None:
        raise UnknownHearing
    return hearing, authorize_actor(
        uow.principal, *roles_of(step, hearing.state), community=hearing.community
    )


def build_guard_input(hearing: Hearing, by: Actor, uow: UnitOfWork, **more: Any) -> GuardInput:
    """Build the guards' input for a hearing, loading its registrations."""
    registrations = uow.store(Registrations).list_active(hearing.id)
    return GuardInput(by=by.role, now=uow.now, hearing=hearing, registrations=registrations, **more)


def find_registration(hearing: Hearing, registration_id: UUID, uow: UnitOfWork) -> Registration:
    """Return a hearing's registration unless it was withdrawn. Raises: UnknownRegistration."""
    found = uow.store(Registrations).get(registration_id)
    if found is None or found.hearing_id != hearing.id or found.withdrawn_at is not None:
        raise UnknownRegistration
    return found


def save(hearing: Hearing, uow: UnitOfWork, *, step: Step, by: Actor) -> HearingReceipt:
    """Save a hearing, log the step in the civic record, and take the automatic steps that follow."""
    _store(hearing, uow, step=step, role=by.role, by=by.account_id)
    hearing = take_automatic_steps(hearing, uow)
    return HearingReceipt(hearing_id=hearing.id, state=hearing.state, version=hearing.version)


def take_automatic_steps(hearing: Hearing, uow: UnitOfWork) -> Hearing:
    """Take and save the automatic steps that are due in a locked hearing. They are logged as the system's."""
    while hearing.automatic:
        due = automatic.take_due_step(hearing, uow.store(Registrations).list_active(hearing.id), now=uow.now)
        if due is None:
            break
        step, (hearing, registrations) = due
        _save_registrations(registrations, uow)
        _store(hearing, uow, step=step, role=_SYSTEM, by=hearing.drafted_by)
    return hearing


def _store(hearing: Hearing, uow: UnitOfWork, *, step: Step, role: str, by: UUID) -> None:
    before = uow.store(Hearings).get(hearing.id)
    notify_of_hearing(hearing.topic_id, before.state if before else HearingState.DRAFT, hearing.state, uow)
    uow.store(Hearings).put(hearing.id, hearing)
    line = RecordEntry(about=hearing.id, at=uow.now, step=step, state=hearing.state, role=role, by=by)
    uow.store(Record).append(line)
    notify_pages(hearing.id, uow, community=hearing.community, version=hearing.version)
    uow.after_commit(metrics.CIVIC.labels("hearing", step.value).inc)


def _save_registrations(registrations: tuple[Registration, ...], uow: UnitOfWork) -> None:
    for each in registrations:
        uow.store(Registrations).put(each.id, each)


def _count_open_work(hearing: Hearing, step: Step, uow: UnitOfWork) -> int:
    """Count the unfinished work that resulted from a hearing; only archiving needs this."""
    if step is not Step.ARCHIVE:
        return 0
    if hearing.led_to is HearingState.TO_ASSEMBLY:
        topic = uow.store(Topics).get(hearing.topic_id)
        return int(topic is None or topic.state is not TopicState.DECIDED)
    return sum(not item.done for item in uow.store(WorkItems).list_for_decision(hearing.id))


HEARING = (Hearings, attrgetter("hearing_id"))

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.DraftHearing, draft_hearing, loads=((Topics, attrgetter("topic_id")), HEARING)),
    command(commands.AnnounceHearing, announce_hearing, loads=((Topics, attrgetter("topic_id")), HEARING)),
    command(commands.EditHearing, edit_hearing, loads=(HEARING,)),
    command(commands.NoticeHearing, notice_hearing, loads=(HEARING,)),
    command(commands.CorrectHearingVenue, correct_venue, loads=(HEARING,)),
    command(commands.CorrectHearingTitle, correct_title, loads=(HEARING,)),
    command(commands.LockSeats, lock_seats, loads=(HEARING,)),
    command(commands.MoveHearing, move_hearing, loads=(HEARING,)),
    command(commands.WriteMinutes, write_minutes, loads=(HEARING,)),
    command(commands.AnswerOpinion, answer_opinion, loads=(HEARING,)),
    command(commands.PublishReport, publish_report, loads=(HEARING,)),
    command(commands.DispatchHearing, dispatch_hearing, loads=(HEARING,)),
    command(commands.RecordFollowUp, record_follow_up, loads=(HEARING,)),
)
