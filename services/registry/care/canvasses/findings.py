"""Passes on what a canvass has found: a sign of life to the watch, and a departure to the register."""

from uuid import UUID, uuid5

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.registry.views.canvasses import CanvassResult as Result
from contracts.registry.views.updates import UpdateDetails, UpdateKind
from services.registry.care.canvasses.canvass import Answer, Canvass, Target
from services.registry.care.rounds import visit_signs
from services.registry.care.rounds.diary_repository import Entries
from services.registry.hooks import HAND_IN_FINDING, RETRACT_FINDING

_MAX_NOTE_LENGTH = 200
_ORIGIN = "排查时发现。"


def update_watches(canvass: Canvass, target: Target, uow: UnitOfWork) -> None:
    """Count a target's newest answer as a sign of life, and take back the signs of those that it corrects.

    Somebody who needs urgent help in a roll call is not well, so their watch's alarm goes on.
    """
    answer = target.answers[-1]
    entries = uow.store(Entries)
    if entry := entries.get(answer.entry_id):
        if canvass.incident_id and answer.result is Result.FAILED:
            visit_signs.retract_entry(entry, uow)
        else:
            visit_signs.apply_entry(entry, uow)
    corrected = {each.entry_id for each in target.answers if each.answer_id in answer.replaces}
    for entry_id in sorted(corrected - {answer.entry_id}):
        if mistaken := entries.get(entry_id):
            visit_signs.retract_entry(mistaken, uow)


def update_register(before: Target, after: Target, uow: UnitOfWork) -> None:
    """Submit a register update when a result becomes `gone`, and retract it when that is corrected."""
    was_gone, gone = _find_gone(before), _find_gone(after)
    if after.household is None or after.report_id or bool(was_gone) == bool(gone):
        return
    if gone is None:
        for each in (each for each in before.answers if each.result is Result.GONE):
            for retract in RETRACT_FINDING.collect():
                retract(_derive_update_id(before, each), uow)
        return
    details = UpdateDetails(
        kind=UpdateKind.MOVE_OUT if after.person_id else UpdateKind.VACANCY,
        household=after.household,
        on=to_local_day(gone.at),
        person_id=after.person_id,
        note=(_ORIGIN + (gone.note if gone.shared_at else ""))[:_MAX_NOTE_LENGTH],
    )
    for hand_in in HAND_IN_FINDING.collect():
        hand_in(_derive_update_id(after, gone), details, uow)


def _find_gone(target: Target) -> Answer | None:
    return target.current if target.current and target.current.result is Result.GONE else None


def _derive_update_id(target: Target, answer: Answer) -> UUID:
    return uuid5(target.target_id, f"update {answer.answer_id}")
