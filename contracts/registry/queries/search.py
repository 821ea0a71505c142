"""The register's part of a desk's search."""

from typing import ClassVar
from uuid import UUID

from contracts.limits import Code, Search
from contracts.registry.queries.base import RegistryWritingQuery
from contracts.registry.views.search import RegisterMatches
from contracts.search import GroupSize


class SearchRegister(RegistryWritingQuery[RegisterMatches]):
    """The residents with a name, a phone or an identity number, and the homes at an address.

    A community's staff search their community, and a grid worker their grids. Dispatchers and inspectors
    find only the homes of `community`. Each resident who is returned is logged, once a day. With
    `person_ids`, a clerk gets these of the `namesakes` of an earlier answer, without another search of names.
    """

    method: ClassVar[str] = "search_register"
    q: Search
    community: Code | None = None
    limit: GroupSize = 5
    with_residents: bool = True
    person_ids: tuple[UUID, ...] = ()
