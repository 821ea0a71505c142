"""The search 搜索 of a desk: its request, what registry and governance find, and the composed answer."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.dispatch.views import OrderView
from contracts.history import HistoryEntry
from contracts.intake.views.cases import CaseSummary
from contracts.intake.views.hotline import AnsweredQuestion, HistoricalCase, ProgressOfCase
from contracts.limits import Code, Search, described, limited
from contracts.registry.views.announcements import AnnouncementView
from contracts.registry.views.people import HomeView
from contracts.vocabulary import Name

MAX_GROUP_SIZE = 50
GroupSize = Annotated[int, limited(minimum=1, maximum=MAX_GROUP_SIZE), described("The size of a group.")]


class SearchGroup(StrEnum):
    """A group of results."""

    RESIDENTS = "residents"  # 居民
    HOMES = "homes"  # 住址
    CASES = "cases"  # 案件
    ORDERS = "orders"  # 工单
    QUESTIONS = "questions"  # 咨询
    HISTORICAL = "historical"  # 历史案件
    NOTICES = "notices"  # 通知
    DECISIONS = "decisions"  # 议事


class SearchRequest(msgspec.Struct, frozen=True, kw_only=True):
    """What to search for."""

    q: Search
    community: (
        Annotated[Code, described("Where dispatchers and inspectors look for residents and homes.")] | None
    ) = None
    group: Annotated[SearchGroup, described("Search only this group.")] | None = None
    limit: GroupSize = 5


class FoundResident(msgspec.Struct, frozen=True, kw_only=True):
    """A person on the register, with a masked phone. One who has died or left has no household.

    Clerks and grid workers get the whole name. For others it is masked, unless they have typed all of it.
    """

    person_id: UUID
    name: str
    age: int | None
    phone: str | None
    household: str | None
    home: Name | None
    has_died: bool = False


class RegisterMatches(msgspec.Struct, frozen=True, kw_only=True):
    """The residents and homes that match a search; `more` names the groups that have others.

    `is_personal` says that the text is somebody's name or number, or the address of a household.
    """

    residents: tuple[FoundResident, ...] = ()
    homes: tuple[HomeView, ...] = ()
    more: tuple[SearchGroup, ...] = ()
    is_personal: bool = False


class FoundDecisionKind(StrEnum):
    """The kind of a matter that a community decides."""

    TOPIC = "topic"  # 议题
    VOTE = "vote"  # 表决
    HEARING = "hearing"  # 听证
    ASSEMBLY = "assembly"  # 居民代表会议
    CONSULTATION = "consultation"  # 征求意见
    SMALL_HEARING = "small_hearing"  # 院落议事


class FoundDecision(msgspec.Struct, frozen=True, kw_only=True):
    """A matter that a community decides. A consultation has no `state`."""

    kind: FoundDecisionKind
    id: UUID
    community: str
    title: str
    state: str | None
    at: datetime
    election_id: UUID | None = None


class FoundDecisions(msgspec.Struct, frozen=True, kw_only=True):
    """Matters that match a search, newest first."""

    items: tuple[FoundDecision, ...]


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
