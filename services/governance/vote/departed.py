"""Finds the electors, candidates and parties to mandates who have died or left since a vote's roll was made.

The roll itself never changes, and neither does the number from which the quorum is taken.
"""

from collections.abc import Collection, Iterable
from datetime import datetime
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict
from contracts.changes import Departure
from contracts.governance.commands.elections import Candidate
from contracts.governance.views.departures import DepartedPerson, NamedAs
from contracts.registry.events import RollEntry
from contracts.vocabulary import RollKind
from services.governance.reference.departures import CANNOT_ACT, LatestChanges, filter_able, refuse_dead
from services.governance.roll.repository import Rolls
from services.governance.vote.casting import Mandate
from services.governance.vote.lifecycle import CASTING, FINAL, State
from services.governance.vote.mandate_repository import list_unused_mandates
from services.governance.vote.vote import Nominee, Vote


def find_roll_time(connection: Connection, vote: Vote) -> datetime:
    """Return when a vote's roll was requested; a later round has the roll of the first."""
    roll = None if vote.roll_id is None else Rolls.find(connection, [vote.roll_id]).get(vote.roll_id)
    return vote.drafted_at if roll is None else roll.requested_at


def find_gone(
    connection: Connection, vote: Vote, person_ids: Collection[UUID], *, before: datetime | None = None
) -> dict[UUID, Departure]:
    """Return which of these persons have died, or have left since the roll was made, and how.

    With `before`, later changes are ignored. A move before the roll does not count, since a ruling can add
    somebody who lives elsewhere. No move counts for owners, who need not live here.
    """
    changes = LatestChanges.find(connection, person_ids) if person_ids else {}
    if not changes:
        return {}
    since = find_roll_time(connection, vote)
    is_by_home = vote.roll_kind is not RollKind.OWNERS
    gone = {}
    for key, change in changes.items():
        departure = change.find_departure(vote.community, since=since)
        if departure is None or (before is not None and change.changed_at >= before):
            continue
        if departure in CANNOT_ACT or (is_by_home and since <= change.changed_at):
            gone[key] = departure
    return gone


def do_moves_end_mandates(vote: Vote) -> bool:
    """Return whether both parties to a mandate must still be of the community (居委会组织法, article 19)."""
    return vote.elects and vote.follows_register


def find_barred(
    connection: Connection, vote: Vote, person_ids: Collection[UUID], *, before: datetime | None = None
) -> dict[UUID, Departure]:
    """Return which of these persons can neither give nor hold a mandate, and why."""
    gone = find_gone(connection, vote, person_ids, before=before)
    return {key: each for key, each in gone.items() if each in CANNOT_ACT or do_moves_end_mandates(vote)}


def refuse_barred(vote: Vote, person_ids: Collection[UUID], uow: UnitOfWork, **details: str) -> None:
    """Refuse a mandate, or its use, if all of these persons have died or left. Raises: Conflict."""
    able = filter_able(person_ids, uow)
    if not able:
        refuse_dead(person_ids, uow, **details)
    elif able <= find_barred(uow.connection, vote, able).keys():
        raise Conflict(
            "this person has left the community, and gives and holds no mandate; they can vote in person",
            **details,
        )


def refuse_dead_entries(entries: Iterable[RollEntry | None], uow: UnitOfWork) -> None:
    """Refuse the envelope of an entitlement whose electors have all died. Raises: Conflict."""
    for each in entries:
        if each is not None and not filter_able(each.electors, uow):
            refuse_dead(each.electors, uow, entitlement_id=str(each.entitlement_id))


def list_standing(vote: Vote) -> dict[UUID, str]:
    """Return the names of the candidates and winners who have not withdrawn, until the vote is final."""
    if vote.state in FINAL:
        return {}
    named: list[Candidate | Nominee] = [*vote.candidates, *vote.nominees, *vote.winners]
    return {each.account: each.name for each in named if each.code not in vote.withdrawn}


def list_dead_candidates(connection: Connection, vote: Vote) -> tuple[str, ...]:
    """Return the codes of the candidates who have died, except withdrawn ones and published winners."""
    won = {each.code for each in vote.winners} if vote.published_at else set()
    left_out = {*won, *vote.withdrawn}
    code_by_person = {each.account: each.code for each in vote.candidates if each.code not in left_out}
    gone = find_gone(connection, vote, code_by_person)
    return tuple(code for person, code in code_by_person.items() if gone.get(person) is Departure.DIED)


def list_open_mandates(connection: Connection, vote: Vote) -> list[Mandate]:
    """Return the mandates with which a ballot is still to be cast."""
    is_ahead = vote.state is State.ROLL_FROZEN or vote.state in CASTING
    return list_unused_mandates(connection, vote.id) if is_ahead else []


def list_lapsed_givers(connection: Connection, vote: Vote) -> frozenset[UUID]:
    """Return the givers of unused mandates whose giver or holder has died or left.

    Only the signing list shows who has voted at a box, so a change after the polls open is left out.
    """
    unused = list_unused_mandates(connection, vote.id)
    parties = {key for each in unused for key in (each.giver, each.holder)}
    barred = find_barred(connection, vote, parties, before=vote.polls_open_at or vote.closes_at)
    return frozenset(each.giver for each in unused if each.giver in barred or each.holder in barred)


def list_departed(connection: Connection, vote: Vote) -> tuple[DepartedPerson, ...]:
    """Return the candidates and the parties to open mandates who have died or left."""
    mandates = list_open_mandates(connection, vote)
    named = (
        (NamedAs.CANDIDATE, list_standing(vote), find_gone),
        (NamedAs.GIVER, {each.giver: each.giver_name for each in mandates}, find_barred),
        (NamedAs.HOLDER, {each.holder: each.holder_name for each in mandates}, find_barred),
    )
    found: list[DepartedPerson] = []
    for named_as, names, find in named:
        gone = find(connection, vote, names)
        found += (
            DepartedPerson(name=name, named_as=named_as, departure=gone[key])
            for key, name in names.items()
            if key in gone
        )
    return tuple(found)
