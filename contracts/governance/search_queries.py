"""Governance's part of a desk's search."""

from typing import ClassVar

from contracts.governance.queries import GovernanceQuery
from contracts.limits import PageSize, Search
from contracts.search import FoundDecisions


class SearchDecisions(GovernanceQuery[FoundDecisions]):
    """The newest matters whose title contains all words of `q`, of the caller's community if they have one.

    Only its committee finds a community's assemblies, draft hearings and topics that are not admitted.
    """

    method: ClassVar[str] = "search_decisions"
    q: Search
    limit: PageSize = 5
