"""归档: a closed case is sealed and archived, by the archivist or by the timer. Pure."""

from datetime import datetime

from chassis.principal import Principal
from services.intake.case.lifecycle.advancing import Actor, Entry, Outcome, advance
from services.intake.case.lifecycle.guard_input import Sealing
from services.intake.case.lifecycle.permissions import authorize_actor, check_step, find_timer_row
from services.intake.case.lifecycle.table import Row
from services.intake.case.model.case import Case
from services.intake.case.model.seal import compute_seal
from services.intake.case.model.states import By, Step

Entries = tuple[Entry, ...]


def archive(
    case: Case,
    entries: Entries,
    principal: Principal,
    *,
    expected_version: int | None,
    salt: bytes,
    now: datetime,
) -> Outcome:
    """Seal and archive a case on the archivist's command."""
    actor = authorize_actor(case, Step.ARCHIVE, principal, expected_version, now=now)
    row = check_step(case, Step.ARCHIVE, actor, request=_look_for_gaps(case, entries))
    return _seal_and_archive(case, row, actor, entries=entries, salt=salt)


def archive_if_due(case: Case, entries: Entries, *, salt: bytes, now: datetime) -> Outcome | None:
    """Seal and archive a case that has been closed for fifteen days; otherwise return None."""
    actor = Actor(By.SYSTEM, now)
    row = find_timer_row(case, Step.ARCHIVE, now, request=_look_for_gaps(case, entries))
    return None if row is None else _seal_and_archive(case, row, actor, entries=entries, salt=salt)


def _look_for_gaps(case: Case, entries: Entries) -> Sealing:
    return Sealing(has_gaps=[entry.position for entry in entries] != list(range(1, case.version + 1)))


def _seal_and_archive(case: Case, row: Row, actor: Actor, *, entries: Entries, salt: bytes) -> Outcome:
    seal = compute_seal(
        case_id=case.case_id,
        number=case.number,
        text=case.report.text,
        evidence=case.documents,
        entries=(entry.shown() for entry in entries),
        salt=salt,
        now=actor.now,
    )
    outcome = advance(
        case,
        row,
        actor,
        changes={"seal": seal.seal, "archived_at": actor.now},
        detail={"seal": seal.seal},
        event_fields={"seal": seal.seal},
    )
    return outcome._replace(seal=seal)
