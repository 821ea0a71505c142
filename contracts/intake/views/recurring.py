"""Answers about recurring problems 反复出现的问题 and hot places 热点地点."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.vocabulary import Building, Point


class ProblemStep(StrEnum):
    """What people have decided about a recurring problem."""

    REFERRED = "referred"  # 提交联席会议
    RESOLVED = "resolved"  # 联席会议已作决议
    TOPIC = "topic"  # 提为居民议题
    DISMISSED = "dismissed"  # 忽略
    WITHDRAWN = "withdrawn"  # 撤销
    SPLIT = "split"  # 拆分
    REJOINED = "rejoined"  # 撤销拆分


class ProblemDecision(msgspec.Struct, frozen=True, kw_only=True):
    """One decision; `result_id` is the topic, or the case that carries out the conference's resolution."""

    step: ProblemStep
    at: datetime
    by: UUID
    result_id: UUID | None = None
    by_name: str | None = None


class ProblemSummary(msgspec.Struct, frozen=True, kw_only=True):
    """A recurring problem, counted over the cases that the caller may see.

    `place` is the name that its reports share, if any. `recent` counts the reports of the last 30 days, and
    `previous` those of the 30 days before. While the problem waits for the joint conference, `referred_at` is
    set, and the dispatchers have until `due_at` to get it decided.
    """

    problem_id: UUID
    place: str
    grid: str
    category: str | None
    excerpt: str
    status: ProblemStep | None
    case_ids: tuple[UUID, ...]
    open: int
    recent: int
    previous: int
    referred_at: datetime | None = None
    due_at: datetime | None = None


class RecurringProblems(msgspec.Struct, frozen=True, kw_only=True):
    """Recurring problems; `grouped_cases` is the number of cases that the latest grouping has read."""

    items: tuple[ProblemSummary, ...]
    more: bool
    grouped_cases: int


class ProblemCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case of a problem or hot place; `building` and `point` are for those who may see its location."""

    case_id: UUID
    number: str
    excerpt: str
    state: str
    reported_at: datetime
    closed_at: datetime | None
    building: Building | None
    point: Point | None


class ProblemEffect(msgspec.Struct, frozen=True, kw_only=True):
    """The number of reports in the 30 days `before` a problem was taken up, and at any time `after`.

    `stopped` is true if 30 days have passed both since the problem was taken up and since the latest report.
    """

    since: datetime
    before: int
    after: int
    stopped: bool


class RecurringProblem(msgspec.Struct, frozen=True, kw_only=True):
    """A problem with its cases, latest first. `came_back` counts how often a report followed a closure."""

    summary: ProblemSummary
    cases: tuple[ProblemCase, ...]
    closed: int
    came_back: int
    effect: ProblemEffect | None
    split_from: UUID | None
    decisions: tuple[ProblemDecision, ...]
    at: datetime


class ProblemReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The recurring problem to which the cases belong after a command."""

    problem_id: UUID


class HotPlace(msgspec.Struct, frozen=True, kw_only=True):
    """An estate, a community or a village, with the number of its `cases` and of those still `open`.

    `name` is given only for an estate; any other place is known by its `code`. `street` is the code of the
    street that it lies in, if any.
    """

    code: str
    name: str | None
    street: str | None
    cases: int
    open: int


class HotPlaces(msgspec.Struct, frozen=True, kw_only=True):
    """The places with the most cases, the highest count first. Private matters are not counted."""

    estates: tuple[HotPlace, ...]
    villages: tuple[HotPlace, ...]


class HotPlaceCases(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a hot place's cases."""

    items: tuple[ProblemCase, ...]
    more: bool
