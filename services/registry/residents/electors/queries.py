"""Reads the rulings on a roll, for those who run the election and for the person concerned."""

from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.processing.queries import answer_in_context
from chassis.refusal import NotFound
from contracts.registry.queries.electors import RevealRulings
from contracts.registry.views.electors import RulingList, RulingView
from services.registry.residents.electors import repository
from services.registry.residents.electors.committee import require_organiser
from services.registry.residents.electors.electorate import load_electorate
from services.registry.residents.electors.looks import log_access
from services.registry.residents.electors.repository import Committees
from services.registry.residents.electors.ruling import Ruling
from services.registry.residents.people.repository import PersonStore

_REASON = "查看选民资格决定 reading the rulings on a roll"
# Shown instead of the name of a member whose data was deleted.
_DELETED = "—"
_FOLLOWED = sa.text("SELECT rulings_followed FROM roll WHERE roll_id = :roll_id AND election_id = :id")


def reveal_rulings(database: Database, context: Context, query: RevealRulings) -> RulingList:
    """Return an election's rulings with full names, and log the access. Raises: NotFound, Forbidden."""
    with database.writing(context) as uow:
        connection = uow.connection
        committee = uow.store(Committees).get(query.election_id)
        if committee is None:
            raise NotFound
        require_organiser(uow.principal, committee.community, [committee])
        rulings = repository.list_election_rulings(connection, query.election_id)
        items = _build_views(connection, rulings)
        if items:
            names = load_electorate(
                connection, committee.community, today=to_local_day(uow.now)
            ).build_published_names()
            items = tuple(msgspec.structs.replace(it, name=names.get(it.person_id, it.name)) for it in items)
        log_access(uow, (each.person_id for each in items), fields=("name",), reason=_REASON)
        followed = connection.scalar(_FOLLOWED, {"roll_id": query.roll_id, "id": query.election_id})
        is_outdated = followed not in {None, repository.count_rulings(connection, query.election_id)}
    return RulingList(items=items, is_roll_outdated=is_outdated)


def list_own_rulings(connection: Connection, person_id: UUID) -> tuple[RulingView, ...]:
    """Return the rulings on a person, for a copy of their own data."""
    return _build_views(connection, repository.list_person_rulings(connection, person_id))


def _build_views(connection: Connection, rulings: list[Ruling]) -> tuple[RulingView, ...]:
    """Return the views of the rulings whose grounds are still kept."""
    ids = {key for each in rulings for key in (each.person_id, each.made_by, each.revoked_by) if key}
    names = {key: each.name for key, each in PersonStore.find(connection, ids).items()}
    return tuple(
        RulingView(
            ruling_id=each.ruling_id,
            person_id=each.person_id,
            name=names.get(each.person_id, _DELETED),
            made_by=names.get(each.made_by, _DELETED),
            made_at=each.made_at,
            revoked_by=None if each.revoked_by is None else names.get(each.revoked_by, _DELETED),
            revoked_at=each.revoked_at,
            **msgspec.structs.asdict(each.grounds),
        )
        for each in rulings
        if each.grounds is not None
    )


QUERIES = (answer_in_context(RevealRulings, reveal_rulings),)
