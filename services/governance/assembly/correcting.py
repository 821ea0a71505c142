"""Correction of an assembly's wrongly recorded counts. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.governance.commands.assemblies import CorrectHands
from contracts.governance.views.assemblies import EarlierHands
from services.governance.assembly.assembly import AgendaPoint, Assembly
from services.governance.assembly.deciding import (
    MAX_REASON_LENGTH,
    MIN_REASON_LENGTH,
    Hands,
    apply_row,
    apply_rule,
    find_objection,
    get_point,
)
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import Step, transition
from services.governance.authority import Actor
from services.wording import fit_text


def correct_hands(assembly: Assembly, command: CorrectHands, *, by: Actor, now: datetime) -> Assembly:
    """更正票数: correct the counts. A published result starts a new publication period.

    If the attendance changes, every counted point is decided again. Raises: IllegalTransition, UnknownPoint,
    NotCounted, ObjectionNeeded, Invalid, ImpossibleCounts, TextTooShort, TextTooLong.
    """
    point = get_point(assembly, command.point_id)
    facts = GuardInput(
        by=by.role,
        now=now,
        assembly=assembly,
        point=point,
        objection=find_objection(assembly, command.objection_id),
    )
    row = transition(assembly.state, Step.CORRECT_HANDS, facts)
    reason = fit_text(command.reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)
    present = assembly.present if command.present is None else command.present
    attended = msgspec.structs.replace(assembly, present=present)

    def corrected(each: AgendaPoint) -> AgendaPoint:
        hands = _get_hands(each)
        if hands is None:
            return each
        if each.id == point.id:
            hands = Hands(command.yes, command.no, command.abstain)
        elif present == assembly.present:
            return each
        before = _snapshot_hands(assembly, each, reason, command.objection_id, now=now)
        return msgspec.structs.replace(apply_rule(attended, each, hands), earlier=(*each.earlier, before))

    return apply_row(
        attended,
        row,
        agenda=tuple(map(corrected, assembly.agenda)),
        published_at=None if assembly.published_at is None else now,
    )


def _get_hands(point: AgendaPoint) -> Hands | None:
    """Return the show of hands on a point, or None if it has not been counted."""
    if point.yes is None or point.no is None or point.abstain is None:
        return None
    return Hands(point.yes, point.no, point.abstain)


def _snapshot_hands(
    assembly: Assembly, point: AgendaPoint, reason: str, objection_id: UUID | None, *, now: datetime
) -> EarlierHands:
    """Return a snapshot of a point's counts, to keep on record when they are corrected."""
    return EarlierHands(
        present=assembly.present or 0,
        yes=point.yes or 0,
        no=point.no or 0,
        abstain=point.abstain or 0,
        passed=bool(point.passed),
        decided_by=point.decided_by or "",
        corrected_at=now,
        reason=reason,
        objection_id=objection_id,
    )
