"""Finds the candidates and the parties to mandates of an open vote who have died or left."""

from uuid import UUID

from sqlalchemy import Connection

from contracts.governance.commands.elections import Candidate
from contracts.governance.views.departures import DepartedPerson, NamedAs
from services.governance.reference.departures import CANNOT_ACT, find_departures
from services.governance.vote.casting import Mandate
from services.governance.vote.lifecycle import CASTING, FINAL, State
from services.governance.vote.mandate_repository import list_unused_mandates
from services.governance.vote.vote import Nominee, Vote


def list_standing(vote: Vote) -> dict[UUID, str]:
    """Return the names of the candidates and winners who have not withdrawn, until the vote is final."""
    if vote.state in FINAL:
        return {}
    named: list[Candidate | Nominee] = [*vote.candidates, *vote.nominees, *vote.winners]
    return {each.account: each.name for each in named if each.code not in vote.withdrawn}


def list_open_mandates(connection: Connection, vote: Vote) -> list[Mandate]:
    """Return the mandates with which a ballot is still to be cast."""
    is_ahead = vote.state is State.ROLL_FROZEN or vote.state in CASTING
    return list_unused_mandates(connection, vote.id) if is_ahead else []


def list_departed(connection: Connection, vote: Vote) -> tuple[DepartedPerson, ...]:
    """Return the persons about whom a vote's organisers have to decide. A move ends no mandate."""
    mandates = list_open_mandates(connection, vote)
    named = {
        NamedAs.CANDIDATE: list_standing(vote),
        NamedAs.GIVER: {each.giver: each.giver_name for each in mandates},
        NamedAs.HOLDER: {each.holder: each.holder_name for each in mandates},
    }
    since = {key: vote.drafted_at for names in named.values() for key in names}
    found = find_departures(connection, vote.community, since)
    return tuple(
        DepartedPerson(name=name, named_as=named_as, departure=found[key])
        for named_as, names in named.items()
        for key, name in names.items()
        if key in found and (named_as is NamedAs.CANDIDATE or found[key] in CANNOT_ACT)
    )
