"""The answer of a desk's search, which the gateway composes."""

import msgspec

from contracts.dispatch.views import OrderView
from contracts.governance.views.search import FoundDecision
from contracts.history import HistoryEntry
from contracts.intake.views.cases import CaseSummary
from contracts.intake.views.hotline import AnsweredQuestion, HistoricalCase, ProgressOfCase
from contracts.registry.views.announcements import AnnouncementView
from contracts.registry.views.people import HomeView
from contracts.registry.views.search import FoundResident
from contracts.search import SearchGroup
from contracts.vocabulary import Name


class SearchResults(msgspec.Struct, frozen=True, kw_only=True):
    """What a search has found, by group.

    `matters` are the applications and reports of the `residents`, open ones first; only a clerk gets them.
    `progress` is what the hotline may tell of a case that it did not take. `more` names the groups that have
    further results, and `missing` the services that did not answer. `is_personal` says that the text may be a
    name, a number or a household's address: pass it on as `without_private` to `POST /cases/table`.
    """

    residents: tuple[FoundResident, ...] = ()
    matters: tuple[HistoryEntry, ...] = ()
    homes: tuple[HomeView, ...] = ()
    cases: tuple[CaseSummary, ...] = ()
    progress: ProgressOfCase | None = None
    orders: tuple[OrderView, ...] = ()
    questions: tuple[AnsweredQuestion, ...] = ()
    historical: tuple[HistoricalCase, ...] = ()
    notices: tuple[AnnouncementView, ...] = ()
    decisions: tuple[FoundDecision, ...] = ()
    more: tuple[SearchGroup, ...] = ()
    missing: tuple[str, ...] = ()
    is_personal: bool = False
    names: dict[str, Name] = {}
