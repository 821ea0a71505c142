"""Queries about the caller's neighbour watches."""

from collections.abc import Collection
from datetime import datetime, timedelta
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import (
    Condition,
    Query,
    equals_any,
    inline,
)
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK, Principal
from chassis.processing.queries import answer, answer_in_context
from contracts.registry.queries.rounds import ListWatches, RevealWatchContacts
from contracts.registry.views.rounds import CommitmentState as State
from contracts.registry.views.watches import EndedWatch, WatchEnding, Watches, WatchRenewal, WatchView
from contracts.vocabulary import Name, Role
from services.registry.care.rounds import residents
from services.registry.care.rounds.commitment import Commitment
from services.registry.care.rounds.lookups import list_grids, load_addresses
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.rounds.repository import EVERYBODY_HAS_LEFT, Commitments
from services.registry.care.rounds.watch import compute_short_absence_end, find_role, get_terms, list_cases
from services.registry.care.rounds.watch_participants import list_neighbours, takes_part
from services.registry.care.watches.contacts import reveal_contacts

_PAIR = 2
_ENDED_SHOWN_FOR = timedelta(days=7)


def list_watches(database: Database, principal: Principal, query: ListWatches) -> Watches:
    """Return the watches that the caller may see.

    Staff who handle the case of an escalated watch see that watch for as long as the case is open, even
    after a sign of life or the end of the watch.
    """
    handles = principal.has(Role.DISPATCHER) or principal.department_at(None) == COMMUNITY_WORK
    handles |= query.has_order and principal.has(Role.DEPARTMENT)
    with database.reading() as connection:
        grids = list(list_own_grids(connection, principal))
        any_case = handles and query.case_id is not None
        own_grids = set(grids)
        if query.case_id is not None and principal.working_community is not None:
            grids += list_grids(connection, principal.working_community)
        now = cell_now(connection)
        account = principal.account
        concerns_caller = _concerns_caller(principal, grids)
        found = []
        for each in Commitments.fetch(connection, _select_running(concerns_caller, any_case=any_case)):
            is_own = takes_part(connection, each, account)
            if (is_own or any_case or each.grid in grids) and _matches_query(
                connection, each, query, is_own=is_own, now=now
            ):
                found.append(each)
        if not found and query.case_id is not None and (query.is_case_open or query.has_order):
            found = _find_behind_case(connection, query.case_id, None if any_case else grids)
        lately_ended = _select_ended(concerns_caller, household=query.household, now=now)
        recent = [] if query.case_id else Commitments.fetch(connection, lately_ended)
        ended = [each for each in recent if _may_see_ended(connection, each, account, grids)]
        addresses = load_addresses(connection, {each.household for each in (*found, *ended)})
        items = tuple(
            _build_watch_view(
                connection,
                each,
                addresses[each.household],
                account=account,
                now=now,
                is_carer=each.grid in own_grids,
            )
            for each in found
        )
    residents.log_access(database, principal, addresses)
    return Watches(
        items=items,
        ended=tuple(
            _build_ended_watch_view(each, addresses[each.household], is_carer=each.grid in grids)
            for each in ended
        ),
    )


def _find_behind_case(
    connection: Connection, case_id: UUID, grids: Collection[str] | None
) -> list[Commitment]:
    """Return the latest watch, running or not, that has raised a case. `grids=None` means all grids."""
    watch = commitments.c
    query = Commitments.select().where(watch.kind == inline("watch"), watch.case_id.is_not(None))
    if grids is not None:
        query = query.where(equals_any(watch.grid, grids))
    raised = Commitments.fetch(connection, query.order_by(watch.made_at.desc()))
    return [each for each in raised if case_id in list_cases(each)][:1]


def _concerns_caller(principal: Principal, grids: Collection[str]) -> Condition:
    """Build the condition that a watch is in these grids, or the caller is its watched person or helper."""
    watch = commitments.c
    is_own = watch.person_id == sa.literal(principal.account, sa.UUID)
    return sa.or_(is_own, watch.helpers.has_key(principal.subject), equals_any(watch.grid, grids))


def _select_running(wanted: Condition, *, any_case: bool) -> Query:
    """Build the query for the running watches that meet the condition `wanted`.

    With `any_case`, every running watch whose alarm has ever become a case is included too.
    """
    watch = commitments.c
    if any_case:
        wanted |= watch.case_id.is_not(None)
    query = Commitments.select().where(watch.alarm_at.is_not(None), wanted, ~EVERYBODY_HAS_LEFT)
    return query.order_by(watch.due_on, watch.alarm_at)


def _select_ended(wanted: Condition, *, household: str | None, now: datetime) -> Query:
    """Build the query for the recently ended watches that meet the condition `wanted`.

    A watch is left out if the same person has a running watch.
    """
    watch = commitments.c
    running = commitments.alias("running").c
    query = Commitments.select().where(
        watch.kind == inline("watch"),
        watch.ended_at > now - _ENDED_SHOWN_FOR,
        wanted,
        ~sa.exists().where(running.alarm_at.is_not(None), running.person_id == watch.person_id),
    )
    if household is not None:
        query = query.where(watch.household == household)
    return query.order_by(watch.ended_at.desc())


def _matches_query(
    connection: Connection, commitment: Commitment, query: ListWatches, *, is_own: bool, now: datetime
) -> bool:
    """Return whether a watch matches the query's case or household.

    If the query names neither, a watch matches if the caller takes part in it or if it needs attention. It
    needs attention if the person is away, a sign of life is overdue, a neighbour is missing, or the watch has
    just arrived.
    """
    if query.case_id is not None:
        return query.case_id in get_terms(commitment).cases
    if query.household is not None:
        return commitment.household == query.household
    is_away = (until := get_terms(commitment).away_until) is not None and to_local_day(now) <= until
    return (
        is_own
        or is_away
        or commitment.change is not None
        or commitment.state is not State.OPEN
        or len(list_neighbours(connection, commitment)) < _PAIR
    )


def _may_see_ended(
    connection: Connection, ended: Commitment, account: UUID | None, grids: Collection[str]
) -> bool:
    """Return whether the caller may see an ended watch.

    A watch that was replaced by a new watch has no `ending` and is hidden.
    """
    ending = get_terms(ended).ending
    if ending is None:
        return False
    if ended.grid in grids:
        return True
    return ending is not WatchEnding.DIED and takes_part(connection, ended, account)


def _build_watch_view(
    connection: Connection,
    commitment: Commitment,
    address: Name,
    *,
    account: UUID | None,
    now: datetime,
    is_carer: bool,
) -> WatchView:
    near = len(list_neighbours(connection, commitment))
    named = [commitment.person_id] if is_carer and commitment.person_id else []
    watched = residents.list_dwellers(connection, named, today=to_local_day(now)) if named else ()
    return WatchView(
        commitment_id=commitment.commitment_id,
        state=commitment.state,
        address=address,
        about=commitment.about,
        expected_at=get_terms(commitment).expected_at,
        away_until=get_terms(commitment).away_until,
        neighbours=near,
        case_id=commitment.case_id if get_terms(commitment).cases else None,
        role=find_role(commitment, account),
        away_reported_by=get_terms(commitment).away_reported_by,
        short_absence_until=compute_short_absence_end(now),
        grid=commitment.grid,
        has_arrived=commitment.change is not None,
        renewal=_build_renewal(commitment) if is_carer and near < _PAIR else None,
        person=watched[0] if watched else None,
    )


def _build_renewal(commitment: Commitment) -> WatchRenewal | None:
    terms = get_terms(commitment)
    person_id = commitment.person_id
    household = commitment.household
    if person_id is None or household is None:
        return None
    return WatchRenewal(person_id=person_id, household=household, weekdays=terms.weekdays, hour=terms.hour)


def _build_ended_watch_view(ended: Commitment, address: Name, *, is_carer: bool) -> EndedWatch:
    assert ended.ended_at is not None, "it has ended"
    return EndedWatch(
        commitment_id=ended.commitment_id,
        address=address,
        ended_at=ended.ended_at,
        ending=get_terms(ended).ending if is_carer else None,
        reason=ended.reason if is_carer else None,
    )


QUERIES = (answer(ListWatches, list_watches), answer_in_context(RevealWatchContacts, reveal_contacts))
