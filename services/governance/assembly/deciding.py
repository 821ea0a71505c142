"""The steps of an assembly, from its notice to the certified resolution. Pure."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.governance.commands.assemblies import (
    AnswerAssemblyObjection,
    ConveneAssembly,
    CountHands,
    ObjectToAssembly,
    PlainAssemblyStep,
    Point,
    ReconveneAssembly,
)
from contracts.governance.views.assemblies import AssemblyMinutes
from contracts.governance.views.rules import DecisionRule, Subject
from services.governance.assembly.assembly import (
    MAX_ACTIONS,
    MAX_OBJECTIONS,
    MAX_POINTS,
    MEETING,
    AgendaPoint,
    Assembly,
    Objection,
)
from services.governance.assembly.errors import UnknownPoint
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import Row, Step, transition
from services.governance.authority import Actor
from services.governance.errors import UnsuitableRule
from services.governance.rule.deciding import decide, decide_quorum
from services.governance.rule.rules import hash_rule, list_rules_in_force
from services.governance.topic import wording
from services.governance.topic.errors import HearingRequired
from services.governance.topic.subjects import get_subject
from services.wording import fit_text

MIN_TITLE_LENGTH, MAX_TITLE_LENGTH = 2, 200
MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 2, 5_000
MIN_REASON_LENGTH, MAX_REASON_LENGTH = 2, 5_000
MIN_OWNER_LENGTH, MAX_OWNER_LENGTH = 2, 64
MAX_MINUTES_LENGTH = 20_000
_REASONED = frozenset({Step.ADJOURN, Step.CANCEL})


class Hands(NamedTuple):
    """The result of a show of hands on one point."""

    yes: int
    no: int
    abstain: int


def convene(command: ConveneAssembly, *, by: Actor, now: datetime) -> Assembly:
    """召集: convene the meeting. The caller then adds the counts with `set_number_entitled`.

    Raises: UnsuitableRule, NoticeTooShort, Invalid, TextTooShort, TextTooLong.
    """
    rule = _require_rule_in_force(command.rule, command.held_at)
    facts = GuardInput(by=by.role, now=now, held_at=command.held_at, notice_days=rule.notice_days)
    row = transition(None, Step.CONVENE, facts)
    return Assembly(
        id=command.assembly_id,
        community=by.community,
        title=fit_text(command.title, "title", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        state=row.target,
        rule=rule.code,
        rule_hash=hash_rule(rule),
        publication_days=rule.publication_days,
        notice_days=rule.notice_days,
        counts=msgspec.structs.replace(command.counts, p=None, y=None),
        convened_by=by.account_id,
        convened_at=now,
        sitting=1,
        held_at=command.held_at,
        venue=fit_text(command.venue, "venue", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH),
        agenda=_validate_agenda(command.agenda),
    )


def reconvene(assembly: Assembly, command: ReconveneAssembly, *, by: Actor, now: datetime) -> Assembly:
    """再次召集: convene an adjourned assembly again.

    Raises: IllegalTransition, UnsuitableRule, NoticeTooShort, TextTooShort, TextTooLong.
    """
    _require_rule_in_force(assembly.rule, command.held_at)
    facts = GuardInput(
        by=by.role, now=now, assembly=assembly, held_at=command.held_at, notice_days=assembly.notice_days
    )
    row = transition(assembly.state, Step.RECONVENE, facts)
    venue = fit_text(command.venue, "venue", MIN_TITLE_LENGTH, MAX_TITLE_LENGTH)
    return apply_row(
        assembly,
        row,
        sitting=assembly.sitting + 1,
        held_at=command.held_at,
        venue=venue,
        present=None,
        signed_in=0,
        reason=None,
    )


def record_attendance(assembly: Assembly, present: int, *, by: Actor, now: datetime) -> Assembly:
    """登记到会人数: record the number present. Raises: IllegalTransition, Invalid, ImpossibleCounts."""
    row = transition(
        assembly.state, Step.RECORD_ATTENDANCE, GuardInput(by=by.role, now=now, assembly=assembly)
    )
    if 0 <= present < assembly.signed_in:
        raise Invalid("more have signed in by name; take back their sign-ins first", field="present")
    attended = apply_row(assembly, row, present=present)
    decide_quorum(_require_rule_in_force(assembly.rule, assembly.held_at), attended.counted)
    return attended


def take_plain_step(
    assembly: Assembly,
    step: PlainAssemblyStep,
    reason: str,
    *,
    by: Actor,
    now: datetime,
    as_announced: bool = False,
) -> Assembly:
    """Take a step whose only input is a reason.

    With `as_announced`, the step that opens the meeting records the announced time instead of the current
    time.

    Raises: IllegalTransition, TextTooShort, TextTooLong, or a guard's refusal.
    """
    named = Step(step.value)
    row = transition(assembly.state, named, GuardInput(by=by.role, now=now, assembly=assembly))
    changes: dict[str, object] = {}
    if named in _REASONED:
        changes["reason"] = fit_text(reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    if named is Step.OPEN:
        changes["opened_at"] = min(assembly.held_at, now) if as_announced else now
    if named is Step.ADJOURN:
        changes["opened_at"] = None
    if named is Step.PUBLISH:
        changes["published_at"] = now
    return apply_row(assembly, row, **changes)


def count_hands(assembly: Assembly, command: CountHands, *, by: Actor, now: datetime) -> Assembly:
    """举手表决: record a show of hands. People who raise no hand still count as present.

    Raises: IllegalTransition, UnknownPoint, AlreadyResolved, Invalid, TextTooShort, TextTooLong.
    """
    point = get_point(assembly, command.point_id)
    facts = GuardInput(by=by.role, now=now, assembly=assembly, point=point)
    row = transition(assembly.state, Step.COUNT_HANDS, facts)
    if command.due_on < to_local_day(now):
        raise Invalid("the due date is before the decision", field="due_on")
    counted = msgspec.structs.replace(
        apply_rule(assembly, point, Hands(command.yes, command.no, command.abstain)),
        resolution=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        owner=fit_text(command.owner, "owner", MIN_OWNER_LENGTH, MAX_OWNER_LENGTH),
        due_on=command.due_on,
    )
    return apply_row(assembly, row, agenda=_replace_point(assembly, counted))


def apply_rule(assembly: Assembly, point: AgendaPoint, hands: Hands) -> AgendaPoint:
    """Return a point with its outcome under the assembly's rule. Raises: Invalid."""
    if sum(hands) > (assembly.present or 0):
        raise Invalid("more votes than people present", field="yes")
    rule = _require_rule_in_force(assembly.rule, assembly.held_at)
    outcome = decide(rule, msgspec.structs.replace(assembly.counted, y=hands.yes))
    return msgspec.structs.replace(
        point,
        **hands._asdict(),
        passed=bool(outcome.passed),
        decided_by=outcome.decided_by,
        inequalities=outcome.inequalities,
    )


def write_minutes(assembly: Assembly, text: str, *, by: Actor, now: datetime) -> Assembly:
    """会议记录: add a version of the minutes. Raises: IllegalTransition, TextTooShort, TextTooLong."""
    row = transition(assembly.state, Step.WRITE_MINUTES, GuardInput(by=by.role, now=now, assembly=assembly))
    written = AssemblyMinutes(
        text=fit_text(text, "text", MIN_TEXT_LENGTH, MAX_MINUTES_LENGTH), written_at=now
    )
    return apply_row(assembly, row, minutes=(*assembly.minutes, written))


def object_to(assembly: Assembly, command: ObjectToAssembly, *, by: Actor, now: datetime) -> Assembly:
    """提出异议: raise an objection.

    Raises: IllegalTransition, TooLate, Invalid, TextTooShort, TextTooLong.
    """
    row = transition(assembly.state, Step.OBJECT, GuardInput(by=by.role, now=now, assembly=assembly))
    if len(assembly.objections) >= MAX_OBJECTIONS or find_objection(assembly, command.objection_id):
        raise Invalid("already made, or too many", field="objection_id")
    text = fit_text(command.text, "text", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    made = Objection(id=command.objection_id, by=by.account_id, at=now, text=text)
    return apply_row(assembly, row, objections=(*assembly.objections, made))


def answer_objection(
    assembly: Assembly, command: AnswerAssemblyObjection, *, by: Actor, now: datetime
) -> Assembly:
    """答复异议: answer an objection. Raises: IllegalTransition, UnknownPoint, TextTooShort, TextTooLong."""
    row = transition(
        assembly.state, Step.ANSWER_OBJECTION, GuardInput(by=by.role, now=now, assembly=assembly)
    )
    objection = find_objection(assembly, command.objection_id)
    if objection is None:
        raise UnknownPoint
    reply = fit_text(command.answer, "answer", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    answered = msgspec.structs.replace(objection, answer=reply, upheld=command.upheld)
    objections = tuple(answered if each is objection else each for each in assembly.objections)
    return apply_row(assembly, row, objections=objections)


def dispatch(
    assembly: Assembly, point_id: UUID, number: int, *, by: Actor, now: datetime, further: bool = False
) -> Assembly:
    """交办: record that work has been assigned for an agenda point.

    `number` is the number of actions. `further` is true if the actions are added to an earlier dispatch.
    Raises: IllegalTransition, UnknownPoint, NotPassed, AlreadyResolved, Invalid.
    """
    point = get_point(assembly, point_id)
    facts = GuardInput(by=by.role, now=now, assembly=assembly, point=point, further=further)
    row = transition(assembly.state, Step.DISPATCH, facts)
    if not 1 <= number <= MAX_ACTIONS:
        raise Invalid(f"from 1 to {MAX_ACTIONS} actions", field="actions")
    return apply_row(
        assembly, row, agenda=_replace_point(assembly, msgspec.structs.replace(point, dispatched=True))
    )


def get_point(assembly: Assembly, point_id: UUID) -> AgendaPoint:
    """Return a point of the agenda. Raises: UnknownPoint."""
    point = next((each for each in assembly.agenda if each.id == point_id), None)
    if point is None:
        raise UnknownPoint
    return point


def apply_row(assembly: Assembly, row: Row, **changes: object) -> Assembly:
    """Return the assembly in the row's target state, with the changes and a new version."""
    return msgspec.structs.replace(assembly, state=row.target, version=assembly.version + 1, **changes)


def _require_rule_in_force(code: str, held_at: datetime) -> DecisionRule:
    """Return a rule if it is in force that day and suits a show of hands. Raises: UnsuitableRule."""
    for rule in list_rules_in_force(to_local_day(held_at)):
        if rule.code == code and rule.subject is Subject.QUESTION and MEETING.issuperset(rule.electorates):
            return rule
    raise UnsuitableRule(field="rule")


def _validate_agenda(points: tuple[Point, ...]) -> tuple[AgendaPoint, ...]:
    if not 1 <= len(points) <= MAX_POINTS or len({each.point_id for each in points}) < len(points):
        raise Invalid(f"from 1 to {MAX_POINTS} points", field="agenda")
    return tuple(
        AgendaPoint(
            id=each.point_id,
            question=fit_text(each.question, "question", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
            topic_id=each.topic_id,
            topic_subject=None if each.topic_subject is None else get_subject(each.topic_subject).code,
        )
        for each in points
    )


def check_needs_no_hearing(point: AgendaPoint) -> None:
    """Refuse a question without a topic if its subject requires a hearing. Raises: HearingRequired."""
    named = point.topic_subject
    about = wording.match_text(point.question) if named is None else wording.match_code(named)
    if listed := next((each.code for each in about.subjects if each.hearing), None):
        raise HearingRequired(subject=listed)


def check_not_for_owners(point: AgendaPoint, subject: str | None) -> None:
    """Refuse an agenda point that only the owners may decide (民法典, article 278).

    Raises: UnsuitableRule.
    """
    if subject is None:
        theirs = [each for each in wording.match_text(point.question).subjects if each.major]
    else:
        about = wording.match_code_and_text(subject, point.question)
        theirs = [each for each in about.subjects if each.of_owners]
    if theirs:
        raise UnsuitableRule("only a vote of the owners decides this", field="agenda", subject=theirs[0].code)


def list_doubted_subjects(point: AgendaPoint) -> tuple[str, ...]:
    """Return the subjects that a point's wording suggests and that need a hearing or the owners' vote.

    This applies only to an agenda point that has no topic.
    """
    if point.topic_id is not None:
        return ()
    return tuple(
        each.code for each in wording.list_doubted_for_residents(point.question, point.topic_subject)
    )


def _replace_point(assembly: Assembly, changed: AgendaPoint) -> tuple[AgendaPoint, ...]:
    return tuple(changed if each.id == changed.id else each for each in assembly.agenda)


def find_objection(assembly: Assembly, objection_id: UUID | None) -> Objection | None:
    """Return the objection with this id, or None."""
    return next((each for each in assembly.objections if each.id == objection_id), None)
