"""Command handlers for the diary."""

from collections.abc import Iterable
from datetime import date
from uuid import UUID, uuid5

from msgspec import UNSET
from msgspec.structs import asdict, replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Invalid
from contracts.registry.commands.rounds import (
    CorrectEntry,
    WithdrawEntry,
    WriteEntry,
    WriteEntryOfCase,
)
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState, DiaryReceipt, Met
from services.offline import MAX_AGE, resolve_offline_time
from services.registry.care.rounds import commitment as decisions
from services.registry.care.rounds import entry as diary
from services.registry.care.rounds import visit_signs
from services.registry.care.rounds.authority import (
    Carer,
    find_carer,
    may_correct,
    require_carer,
)
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.diary_repository import Entries, Versions, is_kept_by_another
from services.registry.care.rounds.entry import Entry
from services.registry.care.rounds.errors import UnknownEntry
from services.registry.care.rounds.handlers import (
    check_speaker,
    load_commitment_for_carer,
    load_place_for_carer,
    save,
)
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.rounds.repository import Commitments
from services.registry.residents.people.errors import UnknownHousehold


def write_entry(command: WriteEntry, uow: UnitOfWork, *, updates_watch: bool = True) -> DiaryReceipt:
    """记日志: write a diary entry, and update the visits and promises that it refers to.

    Raises: Forbidden, UnknownHousehold, UnknownCommitment, IllegalTransition, NothingWritten, Invalid, a
    text's length.
    """
    require_carer(uow.principal)
    home, by = load_place_for_carer(command.household or _require_own_grid(uow), uow)
    heard = diary.validate_entry(
        heard=command.heard,
        met=command.met,
        household=home.household,
        promise=command.promise,
        promise_by=command.promise_by,
    )
    check_speaker(command.person_id or None, home.household, uow)
    kept = None if command.keeps is None else load_commitment_for_carer(command.keeps, uow)[0]
    at = resolve_offline_time(command.done_at, after=uow.now - MAX_AGE, now=uow.now) or uow.now
    entry = Entry(
        entry_id=command.entry_id,
        at=at,
        written_by=by.account_id,
        community=home.community,
        grid=home.grid,
        household=home.household,
        met=command.met,
        heard=heard,
        promise=command.promise,
        promise_by=command.promise_by,
        keeps=command.keeps,
        case_id=command.case_id if isinstance(command, WriteEntryOfCase) else None,
        person_id=command.person_id or None,
        # An entry that keeps a confidential promise would reveal what was promised.
        confidential=bool(command.confidential) or (kept is not None and kept.confidential),
    )
    _update_commitments(entry, _plan_entry_visits(command, entry, home, by, uow), kept, by, uow)
    if command.promise is not None and command.promise_by is not None:
        promised = decisions.make_promise(
            entry.promise_id,
            home,
            about=command.promise,
            due_on=max(command.promise_by, to_local_day(uow.now)),
            entry_id=entry.entry_id,
            by=by,
            now=uow.now,
        )
        _save_promise(promised, entry, uow)
    uow.store(Entries).put(entry.entry_id, entry)
    if updates_watch:
        visit_signs.apply_entry(entry, uow)
    return DiaryReceipt(entry_id=entry.entry_id)


def correct_entry(command: CorrectEntry, uow: UnitOfWork) -> DiaryReceipt:
    """更正日志: correct a diary entry and store its earlier version.

    Raises: UnknownEntry, EntryWithdrawn, UnknownCommitment, UnknownHousehold, NothingWritten, Invalid, a
    text's length.
    """
    found = uow.store(Entries).get(command.entry_id)
    principal = uow.principal
    if found is None or principal.account is None:
        raise UnknownEntry
    if found.grid not in list_own_grids(uow.connection, principal) or not may_correct(principal, found):
        raise UnknownEntry
    corrected, earlier = diary.correct(found, command, by=principal.account, now=uow.now)
    if earlier is None:
        return DiaryReceipt(entry_id=found.entry_id)
    if (corrected.household, corrected.met) != (found.household, found.met):
        corrected = _move_visit(found, corrected, uow)
    if (corrected.person_id, corrected.household) != (found.person_id, found.household):
        check_speaker(corrected.person_id, corrected.household, uow)
    uow.store(Entries).put(corrected.entry_id, corrected)
    uow.store(Versions).put(earlier.version_id, earlier)
    visit_signs.apply_correction(found, corrected, uow)
    if promised := uow.store(Commitments).get(corrected.promise_id):
        if corrected.promise is not None and corrected.promise != found.promise:
            promised = replace(promised, about=corrected.promise)
        if corrected.promise_by is not None and corrected.promise_by != found.promise_by:
            due_on = decisions.validate_due_date(corrected.promise_by, "promise_by", now=uow.now)
            promised = replace(promised, due_on=due_on)
        _save_promise(promised, corrected, uow)
    if earlier.keeps is not None:
        _reopen_promise(earlier.keeps, found, uow)
    return DiaryReceipt(entry_id=corrected.entry_id)


def withdraw_entry(command: WithdrawEntry, uow: UnitOfWork) -> DiaryReceipt:
    """撤回日志: withdraw a diary entry, and undo its effects on regular visits and promises.

    Raises: UnknownEntry, EntryWithdrawn, UnknownCommitment, TextTooShort, TextTooLong.
    """
    found = uow.store(Entries).get(command.entry_id)
    by = None if found is None else find_carer(uow.principal, community=found.community, grid=found.grid)
    if found is None or by is None or by.account_id != found.written_by:
        raise UnknownEntry
    withdrawn = diary.withdraw(found, reason=command.reason, now=uow.now)
    for visits in uow.store(Commitments).lock_visits(found.household) if found.household else ():
        save(_undo_visit(found, visits, by, uow), uow)
    promised = uow.store(Commitments).get(found.promise_id)
    if promised is not None and promised.state is CommitmentState.OPEN:
        save(decisions.end_without_reason(promised, by=by.role, at=uow.now), uow)
    if found.keeps is not None:
        _reopen_promise(found.keeps, found, uow)
    uow.store(Entries).put(withdrawn.entry_id, withdrawn)
    visit_signs.retract_entry(withdrawn, uow)
    return DiaryReceipt(entry_id=withdrawn.entry_id)


def _undo_visit(entry: Entry, visits: Commitment, by: Carer, uow: UnitOfWork) -> Commitment:
    """Return a household's regular visits as they would be without this diary entry."""
    others = [
        each for each in uow.store(Entries).lock_visit_entries(visits) if each.entry_id != entry.entry_id
    ]
    if visits.entry_id == entry.entry_id and not others:
        return decisions.end_without_reason(visits, by=by.role, at=uow.now)
    if entry.met is None:
        return visits
    day = to_local_day(entry.at)
    # An entry from before they were agreed has counted only if it arrived late; the schedule then shows it.
    if entry.at < visits.made_at and decisions.record_visit(visits, entry.met, by=by.role, on=day) != visits:
        return visits
    return decisions.reschedule_visits(visits, _list_visit_results(others), by=by.role, corrected_on=day)


def _list_visit_results(entries: Iterable[Entry]) -> list[tuple[Met, date]]:
    """Return the results of the visits among entries with their days, oldest first."""
    return [
        (each.met, to_local_day(each.at)) for each in sorted(entries, key=lambda each: each.at) if each.met
    ]


def _reopen_promise(promise_id: UUID, mistaken: Entry, uow: UnitOfWork) -> None:
    """Reopen a promise that was wrongly marked as kept.

    Nothing happens if the promise was deleted, or if another diary entry also marks it as kept. If the entry
    that made the promise was withdrawn, the promise is ended instead of reopened.

    Raises: UnknownCommitment.
    """
    if uow.store(Commitments).get(promise_id) is None:
        return
    promised, by = load_commitment_for_carer(promise_id, uow)
    if is_kept_by_another(uow.connection, promised, mistaken):
        return
    reopened = decisions.reopen(promised, by=by.role)
    origin = None if promised.entry_id is None else uow.store(Entries).get(promised.entry_id)
    is_void = origin is not None and origin.withdrawn_at is not None
    save(decisions.end_without_reason(reopened, by=by.role, at=uow.now) if is_void else reopened, uow)


def _move_visit(found: Entry, corrected: Entry, uow: UnitOfWork) -> Entry:
    """Update regular visits after an entry's household or result was corrected.

    `found` is the entry before the correction. If it started regular visits, they move with it. If it records
    a visit, the next visit is recomputed for both the old and the new household. Return `corrected` with the
    community and grid of its household.

    Raises: UnknownHousehold.
    """
    home, by = load_place_for_carer(corrected.household or found.grid, uow)
    if home.household != corrected.household:
        raise UnknownHousehold(household=corrected.household)
    store = uow.store(Commitments)
    households = sorted({each.household for each in (found, corrected) if each.household})
    plans = {visits.household: visits for each in households for visits in store.lock_visits(each)}
    visited = {each.household for each in (found, corrected) if each.met}
    begun = plans.get(found.household)
    if begun is not None and begun.entry_id == found.entry_id and home.household != found.household:
        del plans[found.household]
        for each in decisions.move_visits(begun, home, plans.get(home.household), by=by.role, at=uow.now):
            store.put(each.commitment_id, each)
            if each.state is CommitmentState.OPEN:
                plans[each.household] = each
        if found.met:
            visited.add(home.household)
    for household, visits in plans.items():
        if household in visited:
            others = (
                each
                for each in uow.store(Entries).lock_visit_entries(visits)
                if each.entry_id != found.entry_id
            )
            made = _list_visit_results(each for each in (*others, corrected) if each.household == household)
            anew = decisions.reschedule_visits(visits, made, by=by.role, corrected_on=to_local_day(found.at))
            store.put(anew.commitment_id, anew)
    return replace(corrected, community=home.community, grid=home.grid)


def _save_promise(promised: Commitment, entry: Entry, uow: UnitOfWork) -> None:
    """Store a promise, copying the place, the speaker and the confidentiality from its diary entry.

    A promise that has followed its speaker to another home stays there.
    """
    if promised.moved_on is None or promised.person_id != entry.person_id:
        home = Home(community=entry.community, grid=entry.grid, household=entry.household)
        promised = replace(promised, **asdict(home), moved_on=None)
    promised = replace(promised, person_id=entry.person_id, confidential=entry.confidential)
    uow.store(Commitments).put(promised.commitment_id, promised)


def _plan_entry_visits(
    command: WriteEntry, entry: Entry, home: Home, by: Carer, uow: UnitOfWork
) -> Commitment | None:
    """Return the household's regular visits, created or amended if the entry asks for that.

    Raises: Invalid, TextTooShort, TextTooLong.
    """
    agreed = uow.store(Commitments).lock_visits(home.household) if home.household else []
    if command.every_days is UNSET and command.visits_about is UNSET:
        return agreed[0] if agreed else None
    if home.household is None:
        raise Invalid("regular visits are to a household", field="household")
    if command.every_days is UNSET or command.visits_about is UNSET:
        missing = "every_days" if command.every_days is UNSET else "visits_about"
        raise Invalid("regular visits have an interval and a reason", field=missing)
    planned = decisions.plan_visits(
        uuid5(entry.entry_id, Kind.VISIT),
        home,
        every_days=command.every_days,
        about=command.visits_about,
        first_on=None,
        by=by,
        now=entry.at,
    )
    return decisions.amend_visits(agreed[0], planned) if agreed else replace(planned, entry_id=entry.entry_id)


def _update_commitments(
    entry: Entry, visits: Commitment | None, promised: Commitment | None, by: Carer, uow: UnitOfWork
) -> None:
    """Record the entry's visit in the household's regular `visits`, and mark `promised` as kept.

    `promised` is the earlier promise that the entry keeps, not one that it makes.
    """
    store = uow.store(Commitments)
    if visits is not None:
        if entry.met is not None:
            visits = decisions.record_visit(visits, entry.met, by=by.role, on=to_local_day(entry.at))
        store.put(visits.commitment_id, visits)
    # A colleague may have kept it while the entry waited for a network.
    if promised is not None and promised.state is not CommitmentState.KEPT:
        store.put(promised.commitment_id, decisions.fulfil(promised, by=by.role, at=entry.at))


def _require_own_grid(uow: UnitOfWork) -> str:
    """Return the caller's grid, for a diary entry that names no household. Raises: UnknownHousehold."""
    grids = uow.principal.grids
    if not grids:
        raise UnknownHousehold("name the household", field="household")
    return grids[0]


COMMANDS: tuple[CommandRoute, ...] = (
    command(WriteEntry, write_entry),
    command(WriteEntryOfCase, write_entry),
    command(CorrectEntry, correct_entry),
    command(WithdrawEntry, withdraw_entry),
)
