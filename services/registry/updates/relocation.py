"""Moves several members of a household together, to another flat or out of the district."""

from collections.abc import Sequence
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict, Invalid
from contracts.envelope import uuid7
from contracts.registry.commands.people import MovePerson
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import UpdateDetails, UpdateKind
from services.registry.residents.moves import handlers as moves
from services.registry.residents.people import repository
from services.registry.residents.people.person import Residence, end_residence
from services.registry.residents.property.buildings import is_vacant
from services.registry.updates.update import Mover, Replaced

CHANGED_SINCE = "the record has changed since; correct it on the person's page"


def move_together(members: Sequence[UUID], details: UpdateDetails, uow: UnitOfWork) -> Replaced:
    """Move these residents of a household. They keep their relations, unless the new flat has a head.

    Raises: Invalid, Conflict, and as a single move.
    """
    destination = details.destination
    # A worker may have known only the building, or not even that.
    if details.stays_in_district and not repository.load_households(uow.connection, [destination or ""]):
        raise Invalid("choose the flat that they have moved to", field="destination")
    movers = tuple(_load_mover(each, uow) for each in members)
    if destination is None:
        for each in movers:
            _move(each.residence, details, each.residence.relation, uow)
        return Replaced(movers=movers)
    has_head = bool(repository.find_heads(uow.connection, [destination]))
    if has_head and details.kind is not UpdateKind.MOVE_OUT and not details.joins_household:
        raise Conflict(
            "another household is on record in that flat; record its move first, or tick that they join it",
            field="destination",
        )
    replaced = Replaced(
        movers=movers,
        was_vacant=is_vacant(uow.connection, destination),
        lone_hosts=moves.list_lone_members(uow.connection, destination),
    )
    for each in movers:
        is_kept = not has_head and details.relation is Relation.OTHER
        _move(each.residence, details, each.residence.relation if is_kept else details.relation, uow)
    return replaced


def require_unchanged(mover: Mover, details: UpdateDetails, uow: UnitOfWork) -> Residence:
    """Lock and return a person's latest residence, if it is as the move has left it. Raises: Conflict."""
    before = mover.residence
    person = uow.store(repository.PersonStore).get(before.person_id)
    homes = repository.lock_residences(uow.connection, before.person_id)
    if person is None or person.died_on is not None or not homes:
        raise Conflict(CHANGED_SINCE)
    latest = homes[0]
    on = max(details.on, before.valid_from)
    if details.destination is None:
        is_unchanged = latest == end_residence(before, on)
    else:
        is_unchanged = (latest.household, latest.valid_from, latest.valid_to) == (
            details.destination,
            on,
            None,
        )
    if not is_unchanged:
        raise Conflict(CHANGED_SINCE)
    return latest


def _load_mover(person_id: UUID, uow: UnitOfWork) -> Mover:
    person = uow.store(repository.PersonStore).get(person_id)
    residence = uow.store(repository.ResidenceStore).get(person_id)
    if person is None or residence is None:
        raise Conflict(CHANGED_SINCE)
    return Mover(residence=residence, tenure=person.facts.tenure, lives_alone=person.facts.lives_alone)


def _move(home: Residence, details: UpdateDetails, relation: Relation, uow: UnitOfWork) -> None:
    # One member who was registered late must not hold up the whole family.
    on = max(details.on, home.valid_from)
    move = MovePerson(
        command_id=uuid7(), person_id=home.person_id, household=details.destination, relation=relation, on=on
    )
    moves.move(move, uow)
