"""Query handlers for grid workers and clerks: due commitments, households, errands and the diary."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import NamedTuple
from uuid import UUID

from msgspec import UNSET, UnsetType
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Invalid, NotFound
from contracts.registry.queries.rounds import (
    GetErrand,
    GetGridLedger,
    GetHomeLedger,
    GetRound,
    ListDoorsteps,
    ListEntries,
    ListErrands,
)
from contracts.registry.views.rounds import (
    CommitmentState,
    CommitmentView,
    DayWritten,
    DiaryEntryView,
    DiaryPage,
    Doorsteps,
    EntryVersionView,
    ErrandPage,
    ErrandVersionView,
    ErrandView,
    GridLedger,
    HomeLedger,
    Round,
)
from contracts.vocabulary import Role
from services.registry.accounts.staff_reads import list_open_accounts
from services.registry.care.rounds import diary_repository, repository, residents
from services.registry.care.rounds.authority import (
    find_carer,
    list_worked_grids,
    may_correct,
    may_read_confidential,
    require_carer,
)
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.entry import Entry
from services.registry.care.rounds.lookups import find_home, list_grids, load_account_names, load_addresses
from services.registry.care.rounds.repository import Reader
from services.registry.care.rounds.staffing import is_in_charge

MAX_PAGE_SIZE, MAX_DUE = 100, 200
# Today, tomorrow and the day after: what can be done on the way.
_AHEAD = timedelta(days=2)
_ENDED_SHOWN_FOR = timedelta(days=7)


class Cursor(NamedTuple):
    """The last entry or errand of a page."""

    at: datetime
    entry_id: UUID


CURSORS = Cursors(Cursor)


def get_round(database: Database, principal: Principal, _query: GetRound) -> Round:
    """Return the commitments due in the caller's grids, and the caller's totals for today.

    Raises: Forbidden.
    """
    require_carer(principal)
    assert principal.account is not None, "only accounts look after households"
    with database.reading() as connection:
        now = cell_now(connection)
        reader = load_reader(connection, principal)
        today = to_local_day(now)
        due = repository.list_due(connection, reader, until=today + _AHEAD, limit=MAX_DUE)
        ended = repository.list_lapsed(connection, reader, since=now - _ENDED_SHOWN_FOR, limit=MAX_DUE)
        views = _build_commitment_views(connection, [*due, *ended], today=today)
        done = diary_repository.count_activity(connection, principal.account, since=get_day_start(today))
    residents.log_note_access(database, principal, due)
    return Round(
        today=today, items=views[: len(due)], written=DayWritten(**done._asdict()), ended=views[len(due) :]
    )


def _build_commitment_views(
    connection: Connection, found: Sequence[Commitment], *, today: date
) -> tuple[CommitmentView, ...]:
    addresses = load_addresses(connection, {each.household for each in found})
    lapsed = repository.find_lapsed_errands(connection, found)
    deaths = repository.find_recent_deaths(connection, found, today=today)
    held = [each for each in found if each.holds_originals and each.state is CommitmentState.OPEN]
    staff = list_open_accounts(connection) if held else []
    elsewhere = {each.commitment_id for each in held if not is_in_charge(each.made_by, each, staff, today)}
    return tuple(
        CommitmentView(
            commitment_id=each.commitment_id,
            kind=each.kind,
            state=each.state,
            household=each.household,
            address=addresses.get(each.household),
            about=each.about,
            due_on=each.due_on,
            every_days=each.every_days,
            seen_on=each.seen_on,
            errand=each.errand.get_terms() if each.errand else None,
            lapsed=each.commitment_id in lapsed,
            confidential=each.confidential,
            lacks_principal=each.person_id is None if each.errand and not each.errand.is_delivery else UNSET,
            death=deaths.get(each.household, UNSET),
            change=each.change or UNSET,
            papers_elsewhere=each.commitment_id in elsewhere or UNSET,
        )
        for each in found
    )


def list_doorsteps(database: Database, principal: Principal, _query: ListDoorsteps) -> Doorsteps:
    """Return the households of the caller's grids. Raises: Forbidden."""
    require_carer(principal)
    with database.reading() as connection:
        found = repository.list_doorsteps(connection, list_own_grids(connection, principal))
    residents.log_access(database, principal, (each.code for each in found if each.visits))
    return Doorsteps(items=found)


def get_ledger(database: Database, principal: Principal, query: GetHomeLedger) -> HomeLedger:
    """Return a household's residents with full names, which is logged. Raises: Forbidden, NotFound."""
    require_carer(principal)
    with database.reading() as connection:
        home = find_home(connection, query.household)
        if home is None or not find_carer(principal, community=home.community, grid=home.grid):
            raise NotFound
        found = residents.list_by_household(
            connection, [query.household], today=to_local_day(cell_now(connection)), with_names=True
        )
    residents.log_access(database, principal, [home.household], fields=("name",))
    return HomeLedger(items=found.get(query.household, ()))


def get_grid_ledger(database: Database, principal: Principal, _query: GetGridLedger) -> GridLedger:
    """Return the residents of the grids that the caller covers as grid worker. Raises: Forbidden."""
    require_carer(principal)
    with database.reading() as connection:
        homes = [each.code for each in repository.list_doorsteps(connection, list_worked_grids(principal))]
        found = residents.list_by_household(connection, homes, today=to_local_day(cell_now(connection)))
    return GridLedger(households=found)


def list_entries(database: Database, principal: Principal, query: ListEntries) -> DiaryPage:
    """Return the diary of the caller's grids, newest first. Raises: Forbidden, Invalid, MalformedCursor."""
    require_carer(principal)
    if not 1 <= query.limit <= MAX_PAGE_SIZE:
        raise Invalid(f"1 to {MAX_PAGE_SIZE}", field="limit")
    with database.reading() as connection:
        reader = load_reader(connection, principal)
        found = diary_repository.list_entries(
            connection,
            reader,
            household=query.household,
            case_id=query.case_id,
            since=None if query.since is None else get_day_start(query.since),
            withdrawn=query.withdrawn,
            behind=CURSORS.decode(query.cursor),
            limit=query.limit + 1,
        )
        entries, further = CURSORS.page(found, query.limit, lambda last: Cursor(last.at, last.entry_id))
        views = _build_entry_views(connection, principal, entries)
    items = tuple(
        view if each.grid in reader.grids else _limit_to_reading(view)
        for each, view in zip(entries, views, strict=True)
    )
    residents.log_note_access(database, principal, entries)
    return DiaryPage(items=items, next_cursor=further)


def _limit_to_reading(view: DiaryEntryView) -> DiaryEntryView:
    """Return a read-only view of another grid's entry, without its versions, kept promise and case.

    Those may concern other people in that grid.
    """
    return replace(view, earlier=(), kept_promise=UNSET, case_id=None, correctable=False, withdrawable=False)


def _build_entry_views(
    connection: Connection, principal: Principal, entries: Sequence[Entry]
) -> tuple[DiaryEntryView, ...]:
    versions = diary_repository.list_versions(connection, entries)
    promises = repository.load_promises(connection, entries)
    addresses = load_addresses(
        connection, {each.household for each in entries} | {each.household for each in versions}
    )
    staff = {each.written_by for each in entries} | {each.corrected_by for each in versions}
    named = {each.person_id for each in entries} | {each.person_id for each in versions}
    names = load_account_names(connection, staff)
    speakers = residents.load_speakers(connection, named, today=to_local_day(cell_now(connection)))
    return tuple(
        DiaryEntryView(
            entry_id=each.entry_id,
            at=each.at,
            by=names.get(each.written_by, ""),
            household=each.household,
            address=addresses.get(each.household),
            met=each.met,
            heard=each.heard,
            promise=each.promise,
            promise_by=each.promise_by,
            case_id=each.case_id,
            corrected_at=each.corrected_at,
            mine=each.written_by == principal.account,
            speaker=speakers.get(each.person_id),
            confidential=each.confidential,
            correctable=each.withdrawn_at is None and may_correct(principal, each),
            withdrawable=each.withdrawn_at is None and each.written_by == principal.account,
            withdrawn_at=each.withdrawn_at or UNSET,
            withdrawal_reason=each.withdrawal_reason or UNSET,
            promise_state=promises[each.promise_id].state if each.promise_id in promises else UNSET,
            keeps=each.keeps or UNSET,
            kept_promise=_quote_kept_promise(promises.get(each.keeps), each, principal),
            earlier=tuple(
                EntryVersionView(
                    heard=version.heard,
                    speaker=speakers.get(version.person_id),
                    confidential=version.confidential,
                    corrected_at=version.corrected_at,
                    corrected_by=names.get(version.corrected_by, ""),
                    address=addresses.get(version.household),
                    met=version.met,
                    promise=version.promise or UNSET,
                    promise_by=version.promise_by or UNSET,
                    keeps=version.keeps or UNSET,
                )
                for version in versions
                if version.entry_id == each.entry_id
                and (
                    not version.confidential
                    or may_read_confidential(principal, grid=each.grid, author=each.written_by)
                )
            ),
        )
        for each in entries
    )


def _quote_kept_promise(kept: Commitment | None, entry: Entry, principal: Principal) -> str | UnsetType:
    """Return the text of the promise that a diary entry marks as kept, or UNSET if it must stay hidden.

    The text is hidden if the promise and the entry are in different grids. A confidential promise is shown
    only in a confidential entry, and only to a caller who may read the promise.
    """
    if kept is None or kept.grid != entry.grid:
        return UNSET
    may_read = entry.confidential and may_read_confidential(principal, grid=kept.grid, author=kept.made_by)
    return kept.about if may_read or not kept.confidential else UNSET


def list_errands(database: Database, principal: Principal, query: ListErrands) -> ErrandPage:
    """Return the errands of the caller's grids, newest first. Raises: Forbidden, Invalid, MalformedCursor."""
    require_carer(principal)
    if not 1 <= query.limit <= MAX_PAGE_SIZE:
        raise Invalid(f"1 to {MAX_PAGE_SIZE}", field="limit")
    with database.reading() as connection:
        found = repository.list_errands(
            connection,
            load_reader(connection, principal),
            household=query.household,
            behind=CURSORS.decode(query.cursor),
            limit=query.limit + 1,
        )
        errands, further = CURSORS.page(
            found, query.limit, lambda last: Cursor(last.made_at, last.commitment_id)
        )
        items = _build_errand_views(connection, errands)
    residents.log_note_access(database, principal, errands)
    return ErrandPage(items=items, next_cursor=further)


def get_errand(database: Database, principal: Principal, query: GetErrand) -> ErrandView:
    """Return an errand of the caller's grids. Raises: Forbidden, NotFound."""
    require_carer(principal)
    with database.reading() as connection:
        found = repository.list_errands(
            connection, load_reader(connection, principal), only=query.commitment_id
        )
        if not found:
            raise NotFound
        (view,) = _build_errand_views(connection, found)
    residents.log_note_access(database, principal, found)
    return view


def _build_errand_views(connection: Connection, found: Sequence[Commitment]) -> tuple[ErrandView, ...]:
    versions = [version for each in found if each.errand for version in each.errand.earlier]
    addresses = load_addresses(
        connection, {each.household for each in found} | {each.household for each in versions}
    )
    staff = {each.made_by for each in found} | {each.corrected_by for each in versions}
    named = {each.person_id for each in found} | {each.person_id for each in versions}
    names = load_account_names(connection, staff)
    principals = residents.load_speakers(connection, named, today=to_local_day(cell_now(connection)))
    lapsed = repository.find_lapsed_errands(connection, found)
    return tuple(
        ErrandView(
            commitment_id=each.commitment_id,
            state=each.state,
            household=each.household,
            address=addresses.get(each.household),
            principal=principals.get(each.person_id),
            agent=names.get(each.made_by, ""),
            about=each.about,
            due_on=each.due_on,
            errand=each.errand.get_terms(),
            lapsed=each.commitment_id in lapsed,
            taken_at=each.made_at,
            ended_at=each.ended_at,
            reason=each.reason,
            earlier=tuple(
                ErrandVersionView(
                    address=addresses.get(version.household),
                    principal=principals.get(version.person_id),
                    about=version.about,
                    due_on=version.due_on,
                    errand=version.terms,
                    corrected_at=version.corrected_at,
                    corrected_by=names.get(version.corrected_by, ""),
                )
                for version in each.errand.earlier
            ),
        )
        for each in found
        if each.errand
    )


def load_reader(connection: Connection, principal: Principal) -> Reader:
    """Return the grids whose diary and commitments the caller may read."""
    return Reader(
        principal.account, list(list_own_grids(connection, principal)), list(list_worked_grids(principal))
    )


def list_own_grids(connection: Connection, principal: Principal) -> tuple[str, ...]:
    """Return the grids that the caller looks after."""
    own = list_worked_grids(principal)
    community = principal.scope.get("community")
    if not principal.has(Role.CLERK) or community is None:
        return own
    return (*own, *list_grids(connection, community))


QUERIES = (
    answer(GetHomeLedger, get_ledger),
    answer(GetGridLedger, get_grid_ledger),
    answer(GetRound, get_round),
    answer(ListDoorsteps, list_doorsteps),
    answer(ListEntries, list_entries),
    answer(ListErrands, list_errands),
    answer(GetErrand, get_errand),
)
