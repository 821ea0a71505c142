"""Command and event handlers for the joint conference."""

from collections.abc import Iterable
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import EventRoute, on
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.governance.commands.conference import (
    AdoptResolution,
    CertifyResolution,
    CloseMeeting,
    ConveneMeeting,
    CorrectAttendance,
    CorrectMeeting,
    DeclineItem,
    ReplyToMeeting,
    TakeAttendance,
)
from contracts.governance.commands.tasks import ReferTask, ResolveTask
from contracts.governance.events import MeetingChanged, MeetingNews, TaskNews
from contracts.governance.views.conference import (
    AttendanceReceipt,
    CertifiedReceipt,
    MeetingReceipt,
    ResolutionReceipt,
)
from contracts.governance.views.tasks import TaskReceipt
from contracts.intake.events import CaseEscalated
from contracts.vocabulary import Role
from services.governance import metrics
from services.governance.authority import require_community
from services.governance.decided_work.handlers import get_meaning, track_case, validate_action
from services.governance.decided_work.repository import WorkItems
from services.governance.decided_work.work import Origin, WorkItem
from services.governance.ledger.repository import Ledger
from services.governance.live_notices import publish_news
from services.governance.meeting.attendance import Attendance, check_quorum, has_quorum, record_attendance
from services.governance.meeting.certifying import Certification, certify
from services.governance.meeting.errors import (
    AttendanceTaken,
    MeetingExists,
    ResolutionExists,
    UnknownMeeting,
)
from services.governance.meeting.lifecycle import By, State, Step, roles_of
from services.governance.meeting.meeting import (
    Chair,
    Item,
    Meeting,
    ResolutionOutcome,
    adopt,
    close,
    convene,
    correct,
    decline,
    defer,
    derive_item_id,
    escalate,
    invite,
    note_correction,
    put_on_agenda,
    refuse_if_closed,
    reply,
    require_day_reached,
    require_on_agenda,
)
from services.governance.meeting.repository import (
    Attendances,
    Certifications,
    Entry,
    Items,
    Meetings,
    Resolutions,
    Timeline,
)
from services.governance.reference.reorganisations import is_active
from services.governance.reference.repository import Categories, Departments, Grids
from services.governance.task import disputes
from services.governance.task import handlers as tasks
from services.governance.task.repository import Tasks
from services.refusals import UnknownDepartment


def queue_escalated_case(event: CaseEscalated, uow: UnitOfWork) -> None:
    """Queue an escalated case for the next meeting."""
    track_case(event, uow)
    items = uow.store(Items)
    existing = items.get(_derive_agenda_item_id(event))
    item = escalate(event, existing)
    if item is not None:
        items.put(item.id, item)
        _log_step(item, uow, kind=Trigger.FACT, step=Step.CASE_ESCALATED, by=By.INTAKE)
    elif existing is not None:
        _log_step(existing, uow, kind=Trigger.FACT, step=Step.CASE_ESCALATED, by=By.INTAKE, late=True)


def convene_meeting(message: ConveneMeeting, uow: UnitOfWork) -> MeetingReceipt:
    """召集: convene a meeting, and put every waiting case on its agenda.

    Raises: Forbidden, MeetingExists, TextTooShort, TextTooLong.
    """
    by = _authorize_chair(Step.CONVENE, uow)
    if uow.store(Meetings).get(message.meeting_id) is not None:
        raise MeetingExists
    meeting = convene(message, by=by, now=uow.now)
    _check_communities(message.communities, uow)
    items = uow.store(Items)
    waiting = [put_on_agenda(item, meeting, by=by) for item in items.lock_waiting()]
    for item in waiting:
        items.put(item.id, item)
        _log_step(item, uow, kind=Trigger.COMMAND, step=Step.CONVENE, by=by.account)
    meeting = invite(meeting, (*message.communities, *(item.community for item in waiting)))
    _save_meeting(meeting, MeetingNews.CONVENED, uow)
    uow.after_commit(metrics.MEETINGS.inc)
    return MeetingReceipt(meeting_id=meeting.id, items=tuple(item.id for item in waiting))


def correct_meeting(message: CorrectMeeting, uow: UnitOfWork) -> MeetingReceipt:
    """更正通知: correct the notice of a meeting.

    Raises: Forbidden, UnknownMeeting, Conflict, Invalid, TextTooShort, TextTooLong.
    """
    _authorize_chair(Step.CONVENE, uow)
    meeting = correct(_load_meeting(message.meeting_id, uow), message, now=uow.now)
    if meeting.held_on > to_local_day(uow.now) and _was_held(meeting, uow):
        raise Invalid("this meeting was held already; choose today or an earlier day", field="held_on")
    _check_communities(message.communities, uow)
    _save_meeting(meeting, MeetingNews.CORRECTED, uow)
    return _build_receipt(meeting, uow)


def reply_to_meeting(message: ReplyToMeeting, uow: UnitOfWork) -> MeetingReceipt:
    """回复: record a committee's reply to the notice.

    Raises: Forbidden, UnknownMeeting, Conflict, TextTooLong.
    """
    require_community(uow.principal, Role.COMMITTEE)
    own = tuple(uow.principal.communities)
    meeting = reply(_load_meeting(message.meeting_id, uow), message, of=own, now=uow.now)
    _save_meeting(meeting, MeetingNews.REPLIED, uow)
    # A committee must not see other communities' items.
    return MeetingReceipt(meeting_id=meeting.id, items=())


def close_meeting(message: CloseMeeting, uow: UnitOfWork) -> MeetingReceipt:
    """闭会: close a meeting. Its undecided cases wait for the next one, and its disputes for a ruling.

    Raises: Forbidden, UnknownMeeting, Conflict.
    """
    by = _authorize_chair(Step.CLOSE, uow)
    meeting = _load_meeting(message.meeting_id, uow)
    items = uow.store(Items)
    deferred = [
        defer(each, by=by) for each in items.lock_for_meeting(meeting.id) if each.state is State.ON_AGENDA
    ]
    meeting = close(meeting, deferred=len(deferred), now=uow.now)
    for item in deferred:
        items.put(item.id, item)
        _log_step(item, uow, kind=Trigger.COMMAND, step=Step.CLOSE, by=by.account)
    uow.store(Ledger).lock()
    for task in uow.store(Tasks).list_for_meeting(meeting.id):
        if not all(each.rulings for each in disputes.list_referred(task, meeting.id)):
            uow.store(Tasks).put(task.id, disputes.refer(tasks.load(task.id, uow), None))
    _save_meeting(meeting, MeetingNews.CLOSED if _was_held(meeting, uow) else MeetingNews.CALLED_OFF, uow)
    return _build_receipt(meeting, uow)


def take_attendance(message: TakeAttendance, uow: UnitOfWork) -> AttendanceReceipt:
    """登记到会: record a meeting's attendance.

    Raises: Forbidden, UnknownMeeting, TooEarly, AttendanceTaken, InvalidAttendance, UnknownDepartment.
    """
    by = _authorize_chair(Step.CONVENE, uow)
    if uow.store(Attendances).get(message.meeting_id) is not None:
        raise AttendanceTaken
    meeting = _load_meeting(message.meeting_id, uow)
    require_day_reached(meeting, uow.now)
    return _save_attendance(record_attendance(meeting, message, by=by.account, now=uow.now), uow)


def correct_attendance(message: CorrectAttendance, uow: UnitOfWork) -> AttendanceReceipt:
    """更正到会情况: replace a meeting's attendance.

    Raises: Forbidden, UnknownMeeting, Conflict, InvalidAttendance, UnknownDepartment, TextTooShort.
    """
    by = _authorize_chair(Step.CONVENE, uow)
    meeting = _load_meeting(message.meeting_id, uow)
    earlier = _require_attendance(meeting, uow)
    attendance = record_attendance(meeting, message, by=by.account, now=uow.now)
    if not has_quorum(attendance) and _has_decided(meeting, uow):
        raise Conflict(
            "the meeting has decided already, so more than half of the members must have been present"
        )
    noted = note_correction(meeting, message.reason, f"{earlier.present}/{earlier.members}", now=uow.now)
    uow.store(Meetings).put(meeting.id, noted)
    return _save_attendance(attendance, uow)


def _save_attendance(attendance: Attendance, uow: UnitOfWork) -> AttendanceReceipt:
    _check_communities(attendance.communities, uow)
    for code in attendance.departments:
        if uow.store(Departments).get(code) is None:
            raise UnknownDepartment(department=code)
    uow.store(Attendances).put(attendance.meeting_id, attendance)
    return AttendanceReceipt(meeting_id=attendance.meeting_id, quorum=has_quorum(attendance))


def adopt_resolution(message: AdoptResolution, uow: UnitOfWork) -> ResolutionReceipt:
    """作出决议: adopt a resolution.

    Raises: Forbidden, UnknownItem, AlreadyResolved, ResolutionExists, UnknownDepartment, DueBeforeMeeting.
    """
    by = _authorize_chair(Step.ADOPT, uow)
    item, meeting = _load_agenda_item(message, uow)
    _check_lead(message.lead, uow)
    return _save_resolution(adopt(item, meeting, message, by=by, now=uow.now), uow, step=Step.ADOPT)


def decline_item(message: DeclineItem, uow: UnitOfWork) -> ResolutionReceipt:
    """决定不再办理: decline further work on a case.

    Raises: Forbidden, UnknownItem, AlreadyResolved, ResolutionExists.
    """
    by = _authorize_chair(Step.DECLINE, uow)
    item, meeting = _load_agenda_item(message, uow)
    return _save_resolution(decline(item, meeting, message, by=by, now=uow.now), uow, step=Step.DECLINE)


def certify_resolution(message: CertifyResolution, uow: UnitOfWork) -> CertifiedReceipt:
    """决议交办: certify a resolution, so that its action becomes a case.

    Raises: Forbidden, UnknownMeeting, ResolutionExists, UnknownGrid, UnknownCategory, UnknownDepartment,
    TooEarly, TextTooShort, TextTooLong.
    """
    by = _get_responsible_account(_authorize_chair(Step.CONVENE, uow).account)
    certifications = uow.store(Certifications)
    if any(store.get(message.resolution_id) for store in (certifications, uow.store(Resolutions))):
        raise ResolutionExists
    meeting = _load_meeting(message.meeting_id, uow)
    _check_can_decide(meeting, uow)
    certification, event = certify(meeting, message, by=by, now=uow.now)
    grid = validate_action(message, uow)
    _check_lead(message.lead, uow)
    certifications.put(certification.id, certification)
    _invite_community(meeting, grid.community, uow)
    meaning = get_meaning(certification.category, uow)
    _add_work_item(certification, grid.community or "", meaning, uow)
    if meaning != 1:
        event = replace(event, meaning=meaning)
    uow.outbox.event(
        event, subject=str(certification.id), sequence=1, ordering_key=str(certification.case_id)
    )
    uow.after_commit(metrics.CERTIFIED.inc)
    return CertifiedReceipt(resolution_id=certification.id, case_id=certification.case_id)


def refer_task(message: ReferTask, uow: UnitOfWork) -> TaskReceipt:
    """提交联席会议: put a disputed task on a meeting's agenda. Raises: Forbidden, NotFound, Conflict."""
    meeting = _load_meeting(message.meeting_id, uow)
    task = tasks.load_for_ruling(message.task_id, uow)
    refuse_if_closed(meeting)
    referred = disputes.refer(task, meeting.id)
    _invite_community(meeting, task.community, uow)
    return tasks.save(referred, TaskNews.REFERRED, uow, step="refer")


def resolve_task(message: ResolveTask, uow: UnitOfWork) -> TaskReceipt:
    """作出决议: end the dispute about a task.

    Raises: Forbidden, NotFound, TooEarly, QuorumMissed, Conflict, Invalid, TextTooShort, TextTooLong.
    """
    _authorize_chair(Step.ADOPT, uow)
    meeting = _load_meeting(message.meeting_id, uow)
    _check_can_decide(meeting, uow)
    # The task may be the centre's own, so attendance must show that a meeting decided, not the chair alone.
    _require_attendance(meeting, uow)
    return tasks.record_ruling(tasks.load(message.task_id, uow), message, uow, meeting_id=meeting.id)


def _check_can_decide(meeting: Meeting, uow: UnitOfWork) -> None:
    require_day_reached(meeting, uow.now)
    check_quorum(uow.store(Attendances).get(meeting.id))


def _check_lead(code: str, uow: UnitOfWork) -> None:
    if (lead := uow.store(Departments).get(code)) is None or lead.removed:
        raise UnknownDepartment(lead=code)


def _invite_community(meeting: Meeting, community: str | None, uow: UnitOfWork) -> None:
    """Add a resolution's community to the meeting, so that its committee can see the meeting.

    A meeting that was closed without attendance or decisions counts as called off.

    Raises: Conflict if it was called off.
    """
    if meeting.closed_at is not None and not _has_decided(meeting, uow):
        _require_attendance(meeting, uow)
    uow.store(Meetings).put(meeting.id, invite(meeting, filter(None, [community])))


def _load_meeting(meeting_id: UUID, uow: UnitOfWork) -> Meeting:
    meeting = uow.store(Meetings).get(meeting_id)
    if meeting is None:
        raise UnknownMeeting("there is no such meeting")
    return meeting


def _require_attendance(meeting: Meeting, uow: UnitOfWork) -> Attendance:
    attendance = uow.store(Attendances).get(meeting.id)
    if attendance is None:
        raise Conflict("record the attendance first")
    return attendance


def _was_held(meeting: Meeting, uow: UnitOfWork) -> bool:
    return uow.store(Attendances).get(meeting.id) is not None or _has_decided(meeting, uow)


def _has_decided(meeting: Meeting, uow: UnitOfWork) -> bool:
    """Return whether a meeting has resolved an item or a dispute, or assigned work."""
    referred = uow.store(Tasks).list_for_meeting(meeting.id)
    if any(each.rulings for task in referred for each in disputes.list_referred(task, meeting.id)):
        return True
    decided = any(each.resolution_id for each in uow.store(Items).lock_for_meeting(meeting.id))
    return decided or bool(uow.store(WorkItems).list_for_decisions([meeting.id]))


def _check_communities(codes: Iterable[str], uow: UnitOfWork) -> None:
    if not all(is_active(uow.connection, each) for each in codes):
        raise Invalid("there is no such community", field="communities")


def _save_meeting(meeting: Meeting, news: MeetingNews, uow: UnitOfWork) -> None:
    uow.store(Meetings).put(meeting.id, meeting)
    if meeting.communities:
        event = MeetingChanged(meeting_id=meeting.id, news=news, communities=meeting.communities, at=uow.now)
        publish_news(event, meeting.id, uow)


def _build_receipt(meeting: Meeting, uow: UnitOfWork) -> MeetingReceipt:
    return MeetingReceipt(
        meeting_id=meeting.id, items=tuple(each.id for each in uow.store(Items).lock_for_meeting(meeting.id))
    )


def _add_work_item(certification: Certification, community: str, meaning: int, uow: UnitOfWork) -> None:
    """Add the work item through which the public can track the case."""
    item = WorkItem(
        case_id=certification.case_id,
        resolution_id=certification.id,
        origin=Origin.CONFERENCE,
        origin_id=certification.meeting_id,
        community=community,
        grid=certification.grid,
        category=certification.category,
        text=certification.text,
        owner_id=certification.recorded_by,
        due_on=certification.due_on,
        certified_at=certification.recorded_at,
        meaning=meaning,
    )
    uow.store(WorkItems).put(item.case_id, item)


def _get_responsible_account(subject: str) -> UUID:
    """Return the account responsible for a resolution. Raises: Forbidden if the caller has none."""
    try:
        return UUID(subject)
    except ValueError as error:
        raise Forbidden("a resolution needs an account that is responsible for it") from error


def _authorize_chair(step: Step, uow: UnitOfWork) -> Chair:
    """Authorize the caller to take a step for the conference. Raises: Forbidden.

    The role that convenes a meeting also records its attendance and certifies its resolutions.
    """
    for role in roles_of(step, None):
        if uow.principal.has(role):
            return Chair(uow.principal.subject, role)
    raise Forbidden("only the district centre runs the joint conference")


def _load_agenda_item(message: AdoptResolution | DeclineItem, uow: UnitOfWork) -> tuple[Item, Meeting]:
    item, meeting = require_on_agenda(
        uow.store(Items).get(message.item_id), uow.store(Meetings).get(message.meeting_id)
    )
    _check_can_decide(meeting, uow)
    existing = uow.store(Resolutions).get(message.resolution_id)
    if existing is not None and existing.item_id != message.item_id:
        raise ResolutionExists
    return item, meeting


def _save_resolution(recorded: ResolutionOutcome, uow: UnitOfWork, *, step: Step) -> ResolutionReceipt:
    item, resolution, event = recorded
    uow.store(Items).put(item.id, item)
    uow.store(Resolutions).put(resolution.id, resolution)
    uow.outbox.event(event, subject=str(item.id), sequence=item.emitted, ordering_key=str(item.case_id))
    _log_step(item, uow, kind=Trigger.COMMAND, step=step, by=resolution.recorded_by)
    return ResolutionReceipt(resolution_id=resolution.id, item_id=item.id, outcome=resolution.outcome)


def _log_step(item: Item, uow: UnitOfWork, *, kind: Trigger, step: Step, by: str, late: bool = False) -> None:
    entry = Entry(
        item_id=item.id,
        at=uow.now,
        kind=kind.value,
        step=step.value,
        state=item.state.value,
        by=by,
        late=late,
    )
    uow.store(Timeline).append(entry)
    counted = metrics.LATE if late else metrics.STEPS
    uow.after_commit(counted.labels(step.value).inc)


def _derive_agenda_item_id(event: CaseEscalated) -> UUID:
    return derive_item_id(event.case_id, event.conference)


EVENTS: tuple[EventRoute, ...] = (
    on(
        CaseEscalated,
        queue_escalated_case,
        loads=((Items, _derive_agenda_item_id), (WorkItems, lambda e: e.case_id)),
    ),
)

COMMANDS: tuple[CommandRoute, ...] = (
    command(ConveneMeeting, convene_meeting, loads=((Meetings, lambda c: c.meeting_id),)),
    command(CorrectMeeting, correct_meeting, loads=((Meetings, lambda c: c.meeting_id),)),
    command(ReplyToMeeting, reply_to_meeting, loads=((Meetings, lambda c: c.meeting_id),)),
    command(CloseMeeting, close_meeting, loads=((Meetings, lambda c: c.meeting_id),)),
    command(ReferTask, refer_task, loads=((Meetings, lambda c: c.meeting_id),)),
    command(ResolveTask, resolve_task, loads=((Meetings, lambda c: c.meeting_id),)),
    command(CorrectAttendance, correct_attendance, loads=((Meetings, lambda c: c.meeting_id),)),
    command(
        TakeAttendance,
        take_attendance,
        loads=((Meetings, lambda c: c.meeting_id), (Attendances, lambda c: c.meeting_id)),
    ),
    command(
        AdoptResolution,
        adopt_resolution,
        loads=(
            (Meetings, lambda c: c.meeting_id),
            (Attendances, lambda c: c.meeting_id),
            (Items, lambda c: c.item_id),
            (Resolutions, lambda c: c.resolution_id),
            (Departments, lambda c: c.lead),
        ),
    ),
    command(
        DeclineItem,
        decline_item,
        loads=(
            (Meetings, lambda c: c.meeting_id),
            (Attendances, lambda c: c.meeting_id),
            (Items, lambda c: c.item_id),
            (Resolutions, lambda c: c.resolution_id),
        ),
    ),
    command(
        CertifyResolution,
        certify_resolution,
        loads=(
            (Meetings, lambda c: c.meeting_id),
            (Attendances, lambda c: c.meeting_id),
            (Resolutions, lambda c: c.resolution_id),
            (Certifications, lambda c: c.resolution_id),
            (Departments, lambda c: c.lead),
            (Grids, lambda c: c.grid),
            (Categories, lambda c: c.category),
        ),
    ),
)
