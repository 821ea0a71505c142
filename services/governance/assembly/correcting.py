"""Numbers of an assembly that were written down wrongly. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.governance.commands.assemblies import CorrectHands
from contracts.governance.views.assemblies import EarlierHands
from services.governance.assembly.assembly import AgendaPoint, Assembly
from services.governance.assembly.deciding import (
    LONGEST_REASON,
    SHORTEST_REASON,
    Hands,
    decided,
    moved,
    objection_of,
    point_of,
)
from services.governance.assembly.guards import Facts
from services.governance.assembly.lifecycle import Step, transition
from services.governance.authority import Actor
from services.wording import fit_text


def correct_hands(assembly: Assembly, command: CorrectHands, *, by: Actor, now: datetime) -> Assembly:
    """更正票数. A result that has been published is published anew, and its days begin again.

    With another attendance every counted point is decided again. Raises: IllegalTransition, UnknownPoint,
    NotCounted, ObjectionNeeded, Invalid, ImpossibleCounts, a text's length.
    """
    point = point_of(assembly, command.point_id)
    facts = Facts(
        by=by.role,
        now=now,
        assembly=assembly,
        point=point,
        objection=objection_of(assembly, command.objection_id),
    )
    row = transition(assembly.state, Step.CORRECT_HANDS, facts)
    reason = fit_text(command.reason, "reason", SHORTEST_REASON, LONGEST_REASON)
    present = assembly.present if command.present is None else command.present
    attended = msgspec.structs.replace(assembly, present=present)

    def corrected(each: AgendaPoint) -> AgendaPoint:
        hands = _hands_of(each)
        if hands is None:
            return each
        if each.id == point.id:
            hands = Hands(command.yes, command.no, command.abstain)
        elif present == assembly.present:
            return each
        before = _earlier(assembly, each, reason, command.objection_id, now=now)
        return msgspec.structs.replace(decided(attended, each, hands), earlier=(*each.earlier, before))

    return moved(
        attended,
        row,
        agenda=tuple(map(corrected, assembly.agenda)),
        published_at=None if assembly.published_at is None else now,
    )


def _hands_of(point: AgendaPoint) -> Hands | None:
    if point.yes is None or point.no is None or point.abstain is None:
        return None
    return Hands(point.yes, point.no, point.abstain)


def _earlier(
    assembly: Assembly, point: AgendaPoint, reason: str, objection_id: UUID | None, *, now: datetime
) -> EarlierHands:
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
