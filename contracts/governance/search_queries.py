"""Governance's part of a desk's search."""

from typing import ClassVar

from contracts.governance.queries import GovernanceQuery
from contracts.governance.views.search import FoundDecisions
from contracts.limits import PageSize, Search


class SearchDecisions(GovernanceQuery[FoundDecisions]):
    """The newest matters whose title contains all words of `q`, of the caller's community if they have one.

    Only its committee finds a community's assemblies, draft hearings and topics that are not admitted.
    """

    method: ClassVar[str] = "search_decisions"
    q: Search
    limit: PageSize = 5
