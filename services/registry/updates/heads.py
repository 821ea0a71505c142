"""Names a household's new head, and restates how the others are related to them."""

from collections.abc import Mapping, Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict
from contracts.envelope import uuid7
from contracts.registry.views.people import Relation
from contracts.registry.views.updates import UpdateDetails
from services.registry.residents.people import repository
from services.registry.residents.people.correction import Correction
from services.registry.residents.people.persistence import queue_account_review
from services.registry.residents.people.person import Residence
from services.registry.updates.relocation import CHANGED_SINCE
from services.registry.updates.update import Replaced

_REASON = "变更户主 a new head of household"
_RESIDENCES = sa.text(
    "SELECT person_id, household, relation, valid_from, valid_to FROM residence "
    "WHERE household = :household AND valid_to IS NULL ORDER BY person_id FOR UPDATE"
)
# What a relative of the former head is to the new one, by what the new head was. The rest become "other".
_RESTATED = {
    Relation.SPOUSE: {
        Relation.HEAD: Relation.SPOUSE,
        Relation.CHILD: Relation.CHILD,
        Relation.GRANDCHILD: Relation.GRANDCHILD,
    },
    Relation.CHILD: {
        Relation.HEAD: Relation.PARENT,
        Relation.SPOUSE: Relation.PARENT,
        Relation.CHILD: Relation.SIBLING,
        Relation.PARENT: Relation.GRANDPARENT,
    },
    Relation.PARENT: {
        Relation.HEAD: Relation.CHILD,
        Relation.SIBLING: Relation.CHILD,
        Relation.PARENT: Relation.SPOUSE,
        Relation.CHILD: Relation.GRANDCHILD,
    },
    Relation.SIBLING: {
        Relation.HEAD: Relation.SIBLING,
        Relation.SIBLING: Relation.SIBLING,
        Relation.PARENT: Relation.PARENT,
        Relation.GRANDPARENT: Relation.GRANDPARENT,
    },
    Relation.GRANDCHILD: {Relation.HEAD: Relation.GRANDPARENT, Relation.SPOUSE: Relation.GRANDPARENT},
}


def name_head(chosen: Residence, uow: UnitOfWork) -> Replaced:
    """Make a resident the head of their household. Raises: Conflict."""
    if chosen.relation is Relation.HEAD:
        raise Conflict("this person is the head of the household already", field="person_id")
    homes = _lock_household(chosen.household, uow)
    restated = _RESTATED.get(chosen.relation, {})
    relations = {each.person_id: restated.get(each.relation, Relation.OTHER) for each in homes}
    _set_relations(homes, relations | {chosen.person_id: Relation.HEAD}, uow)
    return Replaced(relations={each.person_id: each.relation for each in homes})


def restore_relations(details: UpdateDetails, replaced: Replaced, uow: UnitOfWork) -> None:
    """Give the members of a household their former relations. Raises: Conflict."""
    homes = _lock_household(details.household, uow)
    if not any((each.person_id, each.relation) == (details.person_id, Relation.HEAD) for each in homes):
        raise Conflict(CHANGED_SINCE)
    _set_relations(homes, replaced.relations, uow)


def _lock_household(household: str, uow: UnitOfWork) -> list[Residence]:
    rows = uow.connection.execute(_RESIDENCES, {"household": household}).mappings()
    return [msgspec.convert(dict(row), Residence) for row in rows]


def _set_relations(homes: Sequence[Residence], relations: Mapping[UUID, Relation], uow: UnitOfWork) -> None:
    changed = [each for each in homes if relations.get(each.person_id, each.relation) is not each.relation]
    # The former head goes first, because an index allows each household only one.
    for each in sorted(changed, key=lambda home: home.relation is not Relation.HEAD):
        repository.correct_residence(uow.connection, each, replace(each, relation=relations[each.person_id]))
        correction = Correction(
            correction_id=uuid7(),
            person_id=each.person_id,
            corrected_by=uow.principal.subject,
            reason=_REASON,
            earlier={"relation": each.relation.value},
        )
        uow.store(repository.Corrections).append(correction)
        queue_account_review(each.person_id, uow)
