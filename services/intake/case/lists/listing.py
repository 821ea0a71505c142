"""The specification of a case list."""

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.sql import (
    Expression,
)
from contracts.intake.views.cases import PageOrder
from services.intake.case.access.authority import restrict_to_own_cases
from services.intake.case.lists.filters import Filters
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.model.tables import words
from services.intake.search.terms import SearchTerms
from services.visibility import Visibility


class Listing(msgspec.Struct, frozen=True, kw_only=True):
    """The specification of a case list: its visibility, filters and sort order.

    `places` is a second visibility, which selects the cases whose address the caller may search.
    """

    visibility: Visibility
    places: Visibility
    filters: Filters
    order: PageOrder

    @property
    def seen(self) -> Visibility:
        """The visibility to apply; the `mine` filter narrows it to the caller's own cases."""
        return restrict_to_own_cases(self.visibility) if self.filters.mine else self.visibility

    @property
    def narrow(self) -> bool:
        """Whether the list covers only a grid or a reporter, so that even common words match few cases."""
        seen = self.seen
        wide = seen.district or seen.calls or seen.community is not None or seen.department is not None
        return self.filters.grid is not None or not wide

    @property
    def short(self) -> bool:
        """Whether the list has only open or recently closed cases, and so contains few old cases."""
        state = self.filters.state
        return self.filters.unfinished or state in STILL_OPEN or state is State.CLOSED

    @property
    def sought(self) -> SearchTerms:
        """The search terms; use this only if the list is a search."""
        assert self.filters.sought is not None, "only a search looks for words"
        return self.filters.sought

    @property
    def shape(self) -> Listing:
        """The listing with placeholders for its search words, so that its SQL can be cached."""
        sought = self.filters.sought
        return replace(self, filters=replace(self.filters, sought=sought and sought.shape))

    @property
    def params(self) -> dict[str, object]:
        """The parameters that stand for the search words."""
        return self.filters.sought.params if self.filters.sought else {}

    def bind(self, name: str) -> Expression:
        """Return one of the `params` as a bind parameter. Search words must reach the SQL only this way."""
        value = self.params[name]
        return sa.bindparam(name, value, type_=sa.Text if isinstance(value, str) else words.c["keys"].type)
