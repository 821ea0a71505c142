"""One function a command: load, decide, save, outbox. No SQL, no broker call."""

from operator import attrgetter
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands import assemblies as asks
from contracts.governance.commands.assemblies import PlainAssemblyStep
from contracts.governance.views.assemblies import AssemblyReceipt
from contracts.governance.views.rules import Electorate
from services.governance import metrics
from services.governance.assembly import correcting, deciding
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.errors import AssemblyExists, NoRepresentatives, UnknownAssembly
from services.governance.assembly.lifecycle import Step, roles_of
from services.governance.assembly.repository import Assemblies
from services.governance.authority import Actor, acting_in, actor
from services.governance.decided_work.handlers import commission_all
from services.governance.decided_work.work import Origin, Source
from services.governance.live_notices import tell_pages
from services.governance.record import Line, Record
from services.governance.reference.reorganisations import has_representatives, refuse_if_ended
from services.governance.rule.rules import rule_of
from services.governance.topic import lifecycle as topics
from services.governance.topic.repository import Topics
from services.governance.topic.topic import decidable, decide, may_be_decided

_MEETING = (Step.CONVENE, Step.RECONVENE, Step.OPEN)


def convene_assembly(message: asks.ConveneAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """召集. Raises: Forbidden, AssemblyExists, UnknownTopic, HearingRequired, and as `deciding.convene`."""
    by = actor(uow.principal, *roles_of(Step.CONVENE, None))
    refuse_if_ended(by.community, uow)
    if uow.store(Assemblies).get(message.assembly_id) is not None:
        raise AssemblyExists
    assembly = deciding.convene(message, by=by, now=uow.now)
    for point in assembly.agenda:
        if point.topic_id is not None:
            decidable(uow.store(Topics).get(point.topic_id), by.community)
        else:
            deciding.refuse_unheard(point)
    return save(assembly, uow, step=Step.CONVENE, by=by)


def reconvene_assembly(message: asks.ReconveneAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """再次召集. Raises: Forbidden, UnknownAssembly, IllegalTransition, RuleUnfit, NoticeTooShort."""
    assembly, by = _to_move(message.assembly_id, Step.RECONVENE, uow)
    reconvened = deciding.reconvene(assembly, message, by=by, now=uow.now)
    return save(reconvened, uow, step=Step.RECONVENE, by=by)


def record_attendance(message: asks.RecordAttendance, uow: UnitOfWork) -> AssemblyReceipt:
    """登记到会人数. Raises: Forbidden, UnknownAssembly, IllegalTransition, ImpossibleCounts."""
    assembly, by = _to_move(message.assembly_id, Step.RECORD_ATTENDANCE, uow)
    attended = deciding.attend(assembly, message.present, by=by, now=uow.now)
    return save(attended, uow, step=Step.RECORD_ATTENDANCE, by=by)


def move_assembly(message: asks.MoveAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """Take a step that needs no more than a reason; certifying the result decides its topics.

    Raises: Forbidden, UnknownAssembly, IllegalTransition, what a guard refuses, a text's length.
    """
    step = Step(message.step.value)
    assembly, by = _to_move(message.assembly_id, step, uow)
    taken = deciding.take(assembly, message.step, message.reason, by=by, now=uow.now)
    if message.step is PlainAssemblyStep.CERTIFY:
        _decide_topics(taken, uow)
    return save(taken, uow, step=step, by=by)


def count_hands(message: asks.CountHands, uow: UnitOfWork) -> AssemblyReceipt:
    """举手表决. Raises: Forbidden, UnknownAssembly, UnknownPoint, AlreadyResolved, Invalid, a length."""
    assembly, by = _to_move(message.assembly_id, Step.COUNT_HANDS, uow)
    counted = deciding.count_hands(assembly, message, by=by, now=uow.now)
    return save(counted, uow, step=Step.COUNT_HANDS, by=by)


def correct_hands(message: asks.CorrectHands, uow: UnitOfWork) -> AssemblyReceipt:
    """更正票数. Raises: Forbidden, UnknownAssembly, and as `correcting.correct_hands`."""
    assembly, by = _to_move(message.assembly_id, Step.CORRECT_HANDS, uow)
    corrected = correcting.correct_hands(assembly, message, by=by, now=uow.now)
    return save(corrected, uow, step=Step.CORRECT_HANDS, by=by)


def object_to_assembly(message: asks.ObjectToAssembly, uow: UnitOfWork) -> AssemblyReceipt:
    """提出异议. Raises: Forbidden, UnknownAssembly, IllegalTransition, TooLate, Invalid, a length."""
    assembly, by = _to_move(message.assembly_id, Step.OBJECT, uow)
    return save(deciding.object_to(assembly, message, by=by, now=uow.now), uow, step=Step.OBJECT, by=by)


def answer_objection(message: asks.AnswerAssemblyObjection, uow: UnitOfWork) -> AssemblyReceipt:
    """答复异议. Raises: Forbidden, UnknownAssembly, UnknownPoint, IllegalTransition, a length."""
    assembly, by = _to_move(message.assembly_id, Step.ANSWER_OBJECTION, uow)
    answered = deciding.answer(assembly, message, by=by, now=uow.now)
    return save(answered, uow, step=Step.ANSWER_OBJECTION, by=by)


def dispatch_point(message: asks.DispatchPoint, uow: UnitOfWork) -> AssemblyReceipt:
    """交办. Raises: Forbidden, UnknownAssembly, UnknownPoint, NotPassed, UnknownGrid, UnknownCategory."""
    assembly, by = _to_move(message.assembly_id, Step.DISPATCH, uow)
    dispatched = deciding.dispatch(
        assembly, message.point_id, len(message.actions), by=by, now=uow.now, further=message.further
    )
    source = Source(Origin.ASSEMBLY, message.point_id, assembly.community, by.account_id, uow.now)
    commission_all(message.actions, source, uow, added_by=message.command_id if message.further else None)
    return save(dispatched, uow, step=Step.DISPATCH, by=by)


def save(assembly: Assembly, uow: UnitOfWork, *, step: Step, by: Actor) -> AssemblyReceipt:
    """Store an assembly with a line of its record. Raises: NoRepresentatives."""
    is_of_representatives = (
        step in _MEETING and Electorate.REPRESENTATIVES in rule_of(assembly.rule).electorates
    )
    if is_of_representatives and not has_representatives(uow.connection, assembly.community):
        raise NoRepresentatives
    uow.store(Assemblies).put(assembly.id, assembly)
    line = Line(
        about=assembly.id, at=uow.now, step=step, state=assembly.state, role=by.role, by=by.account_id
    )
    uow.store(Record).append(line)
    tell_pages(assembly.id, uow, community=assembly.community, version=assembly.version)
    uow.after_commit(metrics.CIVIC.labels("assembly", step.value).inc)
    return AssemblyReceipt(assembly_id=assembly.id, state=assembly.state, version=assembly.version)


def _to_move(assembly_id: UUID, step: Step, uow: UnitOfWork) -> tuple[Assembly, Actor]:
    """Return an assembly, locked, and who takes a step of it. Raises: UnknownAssembly, Forbidden."""
    assembly = uow.store(Assemblies).get(assembly_id)
    if assembly is None:
        raise UnknownAssembly
    return assembly, actor(uow.principal, *roles_of(step, assembly.state), community=assembly.community)


def _decide_topics(assembly: Assembly, uow: UnitOfWork) -> None:
    """Mark the topics as decided, adopted or not; one that was decided meanwhile stays as it is."""
    for point in assembly.agenda:
        topic = None if point.topic_id is None else uow.store(Topics).get(point.topic_id)
        if topic is not None and may_be_decided(topic):
            by = acting_in(uow.principal, topic.community, *topics.roles_of(topics.Step.DECIDE, topic.state))
            uow.store(Topics).put(topic.id, decide(topic, by=by))


_ASSEMBLY = (Assemblies, attrgetter("assembly_id"))

COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.ConveneAssembly, convene_assembly, loads=(_ASSEMBLY,)),
    command(asks.ReconveneAssembly, reconvene_assembly, loads=(_ASSEMBLY,)),
    command(asks.RecordAttendance, record_attendance, loads=(_ASSEMBLY,)),
    command(asks.MoveAssembly, move_assembly, loads=(_ASSEMBLY,)),
    command(asks.CountHands, count_hands, loads=(_ASSEMBLY,)),
    command(asks.CorrectHands, correct_hands, loads=(_ASSEMBLY,)),
    command(asks.ObjectToAssembly, object_to_assembly, loads=(_ASSEMBLY,)),
    command(asks.AnswerAssemblyObjection, answer_objection, loads=(_ASSEMBLY,)),
    command(asks.DispatchPoint, dispatch_point, loads=(_ASSEMBLY,)),
)
