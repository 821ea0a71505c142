"""Finds the open matters that name a person, and who decides what becomes of the person's place in them."""

from collections.abc import Iterator
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from contracts.governance.events import NamingMatter
from services.governance.assembly.register import derive_register_id
from services.governance.assembly.repository import Assemblies, Registers
from services.governance.election.repository import Elections
from services.governance.election.rounds import list_winners
from services.governance.hearing.repository import Hearings, Registrations
from services.governance.vote.departed import (
    do_moves_end_mandates,
    find_roll_time,
    list_open_mandates,
    list_standing,
)
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote

_NAMES_PERSON = "jsonb_build_array(jsonb_build_object('person_id', %(id)s::text))"
_REGISTERS = f"WHERE entries @> {_NAMES_PERSON}"
_ASSEMBLIES = f"WHERE state IN ('convened', 'adjourned', 'open') AND members @> {_NAMES_PERSON}"
# Once the minutes are signed, nothing more is asked of the participants.
_REGISTRATIONS = """
WHERE account_id = %(id)s::uuid AND withdrawn_at IS NULL AND hearing_id IN (
    SELECT h.id FROM hearing h WHERE h.state IN ('noticed', 'registration', 'adjourned')
    OR h.state IN ('seats_locked', 'check_in', 'open') AND seat IS NOT NULL OR h.state = 'closed' AND present
)
"""
_VOTES = """
WHERE state NOT IN ('failed_quorum', 'certified', 'rejected', 'voided') AND (
    strpos(concat(candidates, slate), %(id)s::text) > 0
    OR id IN (SELECT vote_id FROM mandate WHERE %(id)s::text::uuid IN (giver, holder))
)
"""
_RUNNING_ELECTIONS = "WHERE took_office_on IS NULL AND called_off_for IS NULL"


class Naming(NamedTuple):
    """An open matter of a `community` in which a person is named, and `since` when.

    `persons` are to be told besides the staff who run the matter. If it `outlasts_moves`, only a death or a
    deletion concerns it.
    """

    matter: NamingMatter
    matter_id: UUID
    community: str
    since: datetime
    persons: tuple[UUID, ...] = ()
    outlasts_moves: bool = False


def list_namings(connection: Connection, person_id: UUID, *, removed_since: datetime | None) -> list[Naming]:
    """Return the open matters that name a person.

    Registers from which the person was removed at or after `removed_since` are included.
    """
    return [
        *_iter_seats(connection, person_id, removed_since),
        *_iter_hearings(connection, person_id),
        *_iter_votes(connection, person_id),
        *_iter_elections(connection, person_id),
    ]


def _iter_seats(connection: Connection, person_id: UUID, removed_since: datetime | None) -> Iterator[Naming]:
    added = {}
    for register in Registers.read(connection, _REGISTERS, {"id": str(person_id)}):
        code = register.community
        entry = next(each for each in reversed(register.entries) if each.person_id == person_id)
        added[code] = entry.added_at
        if entry.removed_at is None or (removed_since is not None and entry.removed_at >= removed_since):
            yield Naming(NamingMatter.REGISTER, derive_register_id(code), code, entry.added_at)
    for each in Assemblies.read(connection, _ASSEMBLIES, {"id": str(person_id)}):
        since = added.get(each.community, each.convened_at)
        yield Naming(NamingMatter.ASSEMBLY, each.id, each.community, since)


def _iter_hearings(connection: Connection, person_id: UUID) -> Iterator[Naming]:
    for each in Registrations.read(connection, _REGISTRATIONS, {"id": str(person_id)}):
        hearing = Hearings.find(connection, [each.hearing_id])[each.hearing_id]
        yield Naming(NamingMatter.HEARING, hearing.id, hearing.community, each.registered_at)


def _iter_votes(connection: Connection, person_id: UUID) -> Iterator[Naming]:
    for vote in Votes.read(connection, _VOTES, {"id": str(person_id)}):
        mandates = list_open_mandates(connection, vote)
        since = find_roll_time(connection, vote)
        outlasts_moves = not do_moves_end_mandates(vote)
        if person_id in list_standing(vote):
            yield _name_vote(vote, since)
        elif any(person_id in (each.giver, each.holder) for each in mandates):
            yield _name_vote(vote, since)._replace(outlasts_moves=outlasts_moves)
        if givers := tuple(each.giver for each in mandates if each.holder == person_id):
            yield Naming(NamingMatter.MANDATE, vote.id, vote.community, since, givers, outlasts_moves)


def _name_vote(vote: Vote, since: datetime) -> Naming:
    """Return the `Naming` for a vote; for a round of an election, that of the election."""
    if vote.election_id is None:
        return Naming(NamingMatter.VOTE, vote.id, vote.community, since)
    presiding = tuple(each.person_id for each in vote.presiding)
    return Naming(NamingMatter.ELECTION, vote.election_id, vote.community, since, presiding)


def _iter_elections(connection: Connection, person_id: UUID) -> Iterator[Naming]:
    for election in Elections.read(connection, _RUNNING_ELECTIONS, {}):
        found = Votes.find(connection, election.rounds)
        winners = list_winners([found[each] for each in election.rounds])
        since = {each.account: election.formed_at for each in winners}
        since |= {each.person_id: each.since for each in election.sitting}
        if person_id in since:
            presiding = tuple(each.person_id for each in election.sitting)
            yield Naming(NamingMatter.ELECTION, election.id, election.community, since[person_id], presiding)
