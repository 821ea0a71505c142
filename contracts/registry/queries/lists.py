"""Queries that count and list residents."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import limited
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.lists import (
    ListColumn,
    ListPurpose,
    PeopleFilter,
    ResidentCounts,
    ResidentListing,
)


class CountResidents(RegistryQuery[ResidentCounts]):
    """How many residents match a filter."""

    method: ClassVar[str] = "count_residents"
    filter: PeopleFilter


class RevealResidentList(RegistryWritingQuery[ResidentListing]):
    """The residents who match a filter, unmasked. One log entry records the purpose and all of them."""

    method: ClassVar[str] = "reveal_resident_list"
    filter: PeopleFilter
    columns: Annotated[tuple[ListColumn, ...], limited(minItems=1, maxItems=len(ListColumn))]
    purpose: ListPurpose
    in_chinese: bool = True


class RevealReleasedList(RegistryWritingQuery[ResidentListing]):
    """A list that was released to your department, unmasked. Every reading is logged.

    `filter` is the filter that made the list. Registry does not store it with the ids, because that would
    reveal care needs.
    """

    method: ClassVar[str] = "reveal_released_list"
    release_id: UUID
    filter: PeopleFilter
    in_chinese: bool = True
