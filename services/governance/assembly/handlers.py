"""Command handlers for assemblies: each loads, calls a pure step, and saves."""

from operator import attrgetter
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Forbidden
from contracts.governance.commands import assemblies as commands
from contracts.governance.commands.assemblies import PlainAssemblyStep
from contracts.governance.views.assemblies import AssemblyReceipt
from contracts.governance.views.rules import Electorate
from contracts.vocabulary import Role
from services.governance import metrics
from services.governance.assembly import appraisal, attendance, correcting, deciding
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.entitlement import set_number_entitled
from services.governance.assembly.errors import AssemblyExists, NoRepresentatives, UnknownAssembly
from services.governance.assembly.lifecycle import Step, roles_of
from services.governance.assembly.register_handlers import load_register
from services.governance.assembly.repository import Assemblies, SignIns
from services.governance.authority import Actor, authorize, authorize_actor
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.work import Origin, Source
from services.governance.hearing.handlers import refer_to_assembly
from services.governance.live_notices import notify_pages
from services.governance.record import Record, RecordEntry
from services.governance.reference.departures import refuse_dead
from services.governance.reference.reorganisations import has_representatives, refuse_if_ended
from services.governance.reference.supervisors import is_supervisor
from services.governance.rule.rules import get_rule
from services.governance.topic import lifecycle as topic_lifecycle
from services.governance.topic.news import notify_of_outcome
from services.governance.topic.repository import Topics
from services.governance.topic.topic import decide, may_be_decided, require_decidable

_MEETING = (Step.CONVENE, Step.RECONVENE, Step.OPEN)


def convene_assembly(message: commands.ConveneAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """召集: convene the meeting.

    Raises: Forbidden, AssemblyExists, UnknownTopic, HearingRequired, and the refusals of `deciding.convene`
    and `entitle`.
    """
    by = authorize_actor(uow.principal, *roles_of(Step.CONVENE, None))
    refuse_if_ended(by.community, uow)
    if uow.store(Assemblies).get(message.assembly_id) is not None:
        raise AssemblyExists
    assembly = deciding.convene(message, by=by, now=uow.now)
    for point in assembly.agenda:
        if point.topic_id is not None:
            topic = require_decidable(uow.store(Topics).get(point.topic_id), by.community)
            deciding.check_not_for_owners(point, topic.subject)
            if topic.hearing_id is not None:
                refer_to_assembly(topic.hearing_id, assembly.title, uow, by=by)
        else:
            deciding.check_not_for_owners(point, point.topic_subject)
            deciding.check_needs_no_hearing(point)
    counted = set_number_entitled(assembly, message, load_register(by.community, uow).members)
    return save(counted, uow, step=Step.CONVENE, by=by)


def correct_entitled(message: commands.CorrectEntitled, uow: UnitOfWork) -> AssemblyReceipt:
    """更正应到人数: recalculate the number entitled to attend.

    Raises: Forbidden, UnknownAssembly, and the refusals of `attendance.correct_entitled`.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.CORRECT_ENTITLED, uow)
    members = load_register(assembly.community, uow).members
    sign_ins = uow.store(SignIns)
    corrected, lapsed = attendance.correct_entitled(
        assembly, message, members, sign_ins.list_present(assembly), by=by, now=uow.now
    )
    for each in lapsed:
        sign_ins.write(each)
    return save(corrected, uow, step=Step.CORRECT_ENTITLED, by=by)


def sign_in_attendee(message: commands.SignInAttendee, uow: UnitOfWork) -> AssemblyReceipt:
    """签到: sign a person in, or cancel their sign-in.

    Raises: Forbidden, UnknownAssembly, Conflict, and the refusals of `attendance.sign_in`.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.SIGN_IN, uow)
    sign_ins = uow.store(SignIns)
    attended, entry = attendance.sign_in(
        assembly, message, sign_ins.list_present(assembly), by=by, now=uow.now
    )
    if entry is None:
        return _build_receipt(assembly)
    if entry.present:
        refuse_dead([entry.person_id], uow)
    sign_ins.write(entry)
    return save(attended, uow, step=Step.SIGN_IN, by=by)


def write_minutes(message: commands.WriteAssemblyMinutes, uow: UnitOfWork) -> AssemblyReceipt:
    """会议记录: write or correct the minutes.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, TextTooShort, TextTooLong.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.WRITE_MINUTES, uow)
    written = deciding.write_minutes(assembly, message.text, by=by, now=uow.now)
    return save(written, uow, step=Step.WRITE_MINUTES, by=by)


def record_appraisal(message: commands.RecordAppraisal, uow: UnitOfWork) -> AssemblyReceipt:
    """民主评议: record or correct the appraisal of the committee.

    Raises: Forbidden, UnknownAssembly, and the refusals of `appraisal.record_appraisal`.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.APPRAISE, uow)
    if by.role is Role.RESIDENT and not is_supervisor(uow.connection, uow.principal, by.community):
        raise Forbidden(
            "the supervisory committee records the appraisal; its members sign in with their own phones"
        )
    appraised = appraisal.record_appraisal(assembly, message, by=by, now=uow.now)
    # What the committee or its staff enter neither ends a post nor breaks a run of failures.
    if by.role in (Role.RESIDENT, Role.DISPATCHER):
        event = appraisal.build_event(appraised, message, by=by)
        subject = f"appraisal:{assembly.id}:{event.version}"
        uow.outbox.event(event, subject=subject, sequence=1, ordering_key=str(assembly.id))
    return save(appraised, uow, step=Step.APPRAISE, by=by)


def reconvene_assembly(message: commands.ReconveneAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """再次召集: convene an adjourned assembly again.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, UnsuitableRule, NoticeTooShort.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.RECONVENE, uow)
    reconvened = deciding.reconvene(assembly, message, by=by, now=uow.now)
    return save(reconvened, uow, step=Step.RECONVENE, by=by)


def record_attendance(message: commands.RecordAttendance, uow: UnitOfWork) -> AssemblyReceipt:
    """登记到会人数: record the number of people present.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, ImpossibleCounts.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.RECORD_ATTENDANCE, uow)
    attended = deciding.record_attendance(assembly, message.present, by=by, now=uow.now)
    return save(attended, uow, step=Step.RECORD_ATTENDANCE, by=by)


def move_assembly(message: commands.MoveAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """Take a step whose only input is a reason, such as opening, adjourning or certifying an assembly.

    Certifying also marks the agenda's topics as decided.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, TextTooShort, TextTooLong, or a guard's refusal.
    """
    step = Step(message.step.value)
    assembly, by = _load_for_step(message.assembly_id, step, uow)
    taken = deciding.take_plain_step(
        assembly, message.step, message.reason, by=by, now=uow.now, as_announced=message.as_announced
    )
    if message.step is PlainAssemblyStep.CERTIFY:
        _decide_topics(taken, uow)
    return save(taken, uow, step=step, by=by)


def count_hands(message: commands.CountHands, uow: UnitOfWork) -> AssemblyReceipt:
    """举手表决: record a show of hands.

    Raises: Forbidden, UnknownAssembly, UnknownPoint, AlreadyResolved, Invalid, TextTooShort, TextTooLong.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.COUNT_HANDS, uow)
    counted = deciding.count_hands(assembly, message, by=by, now=uow.now)
    return save(counted, uow, step=Step.COUNT_HANDS, by=by)


def correct_hands(message: commands.CorrectHands, uow: UnitOfWork) -> AssemblyReceipt:
    """更正票数: correct the recorded counts.

    Raises: Forbidden, UnknownAssembly, and the refusals of `correcting.correct_hands`.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.CORRECT_HANDS, uow)
    corrected = correcting.correct_hands(assembly, message, by=by, now=uow.now)
    return save(corrected, uow, step=Step.CORRECT_HANDS, by=by)


def object_to_assembly(message: commands.ObjectToAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """提出异议: raise an objection.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, TooLate, Invalid, TextTooShort, TextTooLong.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.OBJECT, uow)
    return save(deciding.object_to(assembly, message, by=by, now=uow.now), uow, step=Step.OBJECT, by=by)


def answer_objection(message: commands.AnswerAssemblyObjection, uow: UnitOfWork) -> AssemblyReceipt:
    """答复异议: answer an objection.

    Raises: Forbidden, UnknownAssembly, UnknownPoint, IllegalTransition, TextTooShort, TextTooLong.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.ANSWER_OBJECTION, uow)
    answered = deciding.answer_objection(assembly, message, by=by, now=uow.now)
    return save(answered, uow, step=Step.ANSWER_OBJECTION, by=by)


def dispatch_point(message: commands.DispatchPoint, uow: UnitOfWork) -> AssemblyReceipt:
    """交办: assign the resulting work, as cases.

    Raises: Forbidden, UnknownAssembly, UnknownPoint, NotPassed, UnknownGrid, UnknownCategory.
    """
    assembly, by = _load_for_step(message.assembly_id, Step.DISPATCH, uow)
    dispatched = deciding.dispatch(
        assembly, message.point_id, len(message.actions), by=by, now=uow.now, further=message.further
    )
    source = Source(Origin.ASSEMBLY, message.point_id, assembly.community, by.account_id, uow.now)
    decided_on = next(each.due_on for each in assembly.agenda if each.id == message.point_id)
    actions = [replace(each, due_on=each.due_on or decided_on) for each in message.actions]
    commission_all(actions, source, uow, added_by=message.command_id if message.further else None)
    return save(dispatched, uow, step=Step.DISPATCH, by=by)


def save(assembly: Assembly, uow: UnitOfWork, *, step: Step, by: Actor) -> AssemblyReceipt:
    """Save an assembly and log the step in the civic record. Raises: NoRepresentatives."""
    is_of_representatives = (
        step in _MEETING and Electorate.REPRESENTATIVES in get_rule(assembly.rule).electorates
    )
    if is_of_representatives and not has_representatives(uow.connection, assembly.community):
        raise NoRepresentatives
    uow.store(Assemblies).put(assembly.id, assembly)
    line = RecordEntry(
        about=assembly.id, at=uow.now, step=step, state=assembly.state, role=by.role, by=by.account_id
    )
    uow.store(Record).append(line)
    notify_pages(assembly.id, uow, community=assembly.community, version=assembly.version)
    uow.after_commit(metrics.CIVIC.labels("assembly", step.value).inc)
    return _build_receipt(assembly)


def _build_receipt(assembly: Assembly) -> AssemblyReceipt:
    return AssemblyReceipt(assembly_id=assembly.id, state=assembly.state, version=assembly.version)


def _load_for_step(assembly_id: UUID, step: Step, uow: UnitOfWork) -> tuple[Assembly, Actor]:
    """Lock an assembly and authorize the caller for a step. Raises: UnknownAssembly, Forbidden."""
    assembly = uow.store(Assemblies).get(assembly_id)
    if assembly is None:
        raise UnknownAssembly
    return assembly, authorize_actor(
        uow.principal, *roles_of(step, assembly.state), community=assembly.community
    )


def _decide_topics(assembly: Assembly, uow: UnitOfWork) -> None:
    """Mark the agenda's topics as decided, whatever the result, skipping any already decided."""
    for point in assembly.agenda:
        topic = None if point.topic_id is None else uow.store(Topics).get(point.topic_id)
        if topic is not None and may_be_decided(topic):
            by = authorize(
                uow.principal,
                topic.community,
                *topic_lifecycle.roles_of(topic_lifecycle.Step.DECIDE, topic.state),
            )
            uow.store(Topics).put(topic.id, decide(topic, by=by))
            notify_of_outcome(topic.id, uow, adopted=bool(point.passed))


_ASSEMBLY = (Assemblies, attrgetter("assembly_id"))

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.ConveneAssembly, convene_assembly, loads=(_ASSEMBLY,)),
    command(commands.ReconveneAssembly, reconvene_assembly, loads=(_ASSEMBLY,)),
    command(commands.RecordAttendance, record_attendance, loads=(_ASSEMBLY,)),
    command(commands.CorrectEntitled, correct_entitled, loads=(_ASSEMBLY,)),
    command(commands.SignInAttendee, sign_in_attendee, loads=(_ASSEMBLY,)),
    command(commands.WriteAssemblyMinutes, write_minutes, loads=(_ASSEMBLY,)),
    command(commands.RecordAppraisal, record_appraisal, loads=(_ASSEMBLY,)),
    command(commands.MoveAssembly, move_assembly, loads=(_ASSEMBLY,)),
    command(commands.CountHands, count_hands, loads=(_ASSEMBLY,)),
    command(commands.CorrectHands, correct_hands, loads=(_ASSEMBLY,)),
    command(commands.ObjectToAssembly, object_to_assembly, loads=(_ASSEMBLY,)),
    command(commands.AnswerAssemblyObjection, answer_objection, loads=(_ASSEMBLY,)),
    command(commands.DispatchPoint, dispatch_point, loads=(_ASSEMBLY,)),
)
