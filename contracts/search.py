"""The request of a desk's search 搜索, and the groups of its results."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.limits import Code, Search, described, limited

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
    community: Annotated[Code, described("Where dispatchers and inspectors look for homes.")] | None = None
    group: Annotated[SearchGroup, described("Search only this group.")] | None = None
    limit: GroupSize = 5
