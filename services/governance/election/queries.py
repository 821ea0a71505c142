"""Query handlers for elections."""

from collections.abc import Sequence
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import asdict
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, NotFound
from contracts.governance import election_queries as queries
from contracts.governance.views import committee_elections as views
from contracts.governance.views.departures import DepartedPerson, NamedAs
from contracts.vocabulary import Role
from services.governance.authority import require_account
from services.governance.election import repository, rounds, vacancies
from services.governance.election.election import Election
from services.governance.reference.departures import find_departures
from services.governance.vote.access import is_presiding
from services.governance.vote.counting import plan_run_off_ballot
from services.governance.vote.departed import find_gone, list_departed
from services.governance.vote.repository import Votes
from services.governance.vote.vote import Vote


def list_elections(database: Database, query: queries.ListElections) -> views.Elections:
    """Return the latest elections."""
    with database.snapshot() as connection:
        return _build_list(connection, repository.list_latest(connection, query.community))


def list_own_elections(
    database: Database, principal: Principal, _: queries.ListOwnElections
) -> views.Elections:
    """Return the elections over which the caller presides or has presided. Raises: Forbidden."""
    with database.snapshot() as connection:
        return _build_list(connection, repository.list_for_member(connection, require_account(principal)))


def get_election(database: Database, query: queries.GetElection) -> views.ElectionView:
    """Return an election as it is published. Raises: NotFound."""
    return _build_view(*_read(database, query.election_id))


def get_election_desk(
    database: Database, principal: Principal, query: queries.GetElectionDesk
) -> views.ElectionDesk:
    """Return an election to the people who run it, with the persons whom their commands can name.

    Raises: NotFound, Forbidden.
    """
    election, held = _read(database, query.election_id)
    presides = is_presiding(election.presiding, principal)
    sees_relatives = presides or principal.has(Role.DISPATCHER, Role.INSPECTOR)
    is_staff = principal.has(Role.COMMITTEE, Role.CLERK) and election.community in principal.communities
    has_presided = any(each.person_id == principal.account for each in election.sitting)
    if not (sees_relatives or is_staff or has_presided):
        raise Forbidden("only the election committee may do this")
    with database.snapshot() as connection:
        contenders = () if election.is_over else _list_contenders(connection, held)
        departed = () if election.is_over else _list_departed(connection, election, held, contenders)
    return views.ElectionDesk(
        **asdict(_build_view(election, held)),
        presides=presides,
        departed=departed or UNSET,
        contenders=contenders,
        follows_register=rounds.follows_register(held),
        is_chair=presides and election.sitting[0].person_id == principal.account,
        seats=tuple(
            views.CommitteeSeat(
                person_id=each.person_id,
                name=each.name,
                is_chair=each is election.sitting[0],
                relatives=each.relatives if sees_relatives else (),
                has_declared=each.has_declared,
            )
            for each in election.sitting
        ),
        candidates=tuple(
            views.NamedCandidate(
                person_id=each.account,
                name=each.name,
                post=each.post,
                nominated_by=each.nominated_by.value,
                nominators=each.nominators,
            )
            for each in (held[-1].nominees if held else ())
            if each.code not in held[-1].withdrawn
        ),
    )


def _list_contenders(connection: Connection, held: Sequence[Vote]) -> tuple[views.Contender, ...]:
    """Return the winners, the candidates of all rounds that count, and those of the round that is due."""
    if not held:
        return ()
    counting = rounds.list_valid_rounds(held)
    won = rounds.list_winners(held)
    named = [*won, *(each for vote in counting for each in vote.nominees)]
    if due := rounds.find_due_round(held):
        named += held[-1].nominees if due == rounds.REPETITION else plan_run_off_ballot(counting[-1])[1]
    winners = {each.account for each in won}
    gone = find_gone(connection, held[-1], winners)
    return tuple(
        views.Contender(person_id=key, name=name, is_winner=key in winners, departure=gone.get(key))
        for key, name in {each.account: each.name for each in named}.items()
    )


def _list_departed(
    connection: Connection, election: Election, held: Sequence[Vote], contenders: Sequence[views.Contender]
) -> tuple[DepartedPerson, ...]:
    """Return the members, the winners and the persons named in open rounds who have died or left."""
    found = find_departures(
        connection, election.community, {each.person_id: each.since for each in election.sitting}
    )
    members = (
        DepartedPerson(name=each.name, named_as=NamedAs.PRESIDING, departure=found[each.person_id])
        for each in election.sitting
        if each.person_id in found
    )
    winners = {
        each.name: DepartedPerson(name=each.name, named_as=NamedAs.WINNER, departure=each.departure)
        for each in contenders
        if each.departure
    }
    others = (
        each
        for vote in held
        for each in list_departed(connection, vote)
        if each.named_as is not NamedAs.CANDIDATE or each.name not in winners
    )
    return tuple(dict.fromkeys((*members, *winners.values(), *others)))


def _read(database: Database, election_id: UUID) -> tuple[Election, list[Vote]]:
    with database.snapshot() as connection:
        election = repository.Elections.find(connection, [election_id]).get(election_id)
        if election is None:
            raise NotFound
        found = Votes.find(connection, election.rounds)
    return election, [found[each] for each in election.rounds]


def _build_list(connection: Connection, elections: Sequence[Election]) -> views.Elections:
    found = Votes.find(connection, [vote_id for each in elections for vote_id in each.rounds])
    return views.Elections(
        items=tuple(_build_view(each, [found[one] for one in each.rounds]) for each in elections)
    )


def _build_view(election: Election, held: Sequence[Vote]) -> views.ElectionView:
    chair = next(iter(election.sitting), None)
    won = rounds.drop_left_out(election, rounds.list_winners(held))
    return views.ElectionView(
        election_id=election.id,
        community=election.community,
        stage=rounds.compute_stage(election, held),
        formed_at=election.formed_at,
        assembly_id=election.assembly_id,
        members=tuple(
            views.PresidingMember(
                name=each.name, is_chair=each is chair, left_at=each.left_at, reason=each.reason
            )
            for each in sorted(election.members, key=lambda each: each.left_at is not None)
        ),
        is_by_election=election.is_by_election,
        rounds=tuple(
            views.ElectionRound(
                vote_id=each.id, title=each.title, subject=each.subject.value, state=each.state.value
            )
            for each in held
        ),
        winners=tuple(views.Winner(post=each.post, name=each.name) for each in won),
        vacated=vacancies.list_vacated(election, held) or UNSET,
        warnings=rounds.list_warnings(election, held),
        next_round=None if election.is_over else rounds.find_due_round(held),
        took_office_on=election.took_office_on,
        called_off_for=election.called_off_for,
        version=election.version,
    )


QUERIES = (
    answer_anyone(queries.ListElections, list_elections),
    answer(queries.ListOwnElections, list_own_elections),
    answer_anyone(queries.GetElection, get_election),
    answer(queries.GetElectionDesk, get_election_desk),
)
