"""Queries for the pages of a person, a household and a building."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.history import HistoryRange
from contracts.limits import Code, described
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.homes import HomeDetails, HomeHistory

HomeCode = Annotated[Code, described("A household or a building.")]


class GetHomeDetails(RegistryQuery[HomeDetails]):
    """A household with its members, or a building with its doors. Send either `place` or `person_id`.

    A person stands for their household; one who has died or left is the only member of the answer.
    The community's service centre and the grid's worker see names and care needs. That is logged for each
    person, once a day, and the person can read the log. For phone and identity numbers, see
    `POST /people/{person_id}/reveal`; for open matters, `GET /homes/history`.
    """

    method: ClassVar[str] = "home_details"
    place: HomeCode | None = None
    person_id: UUID | None = None


class ListHomeHistory(RegistryQuery[HomeHistory]):
    """The errands, visits, checks and notices of either a `place` or a person. Access is logged."""

    method: ClassVar[str] = "home_history"
    place: HomeCode | None = None
    person_id: UUID | None = None
    range: HistoryRange = HistoryRange()
