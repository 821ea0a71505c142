"""Views of topics 议题 that residents decide on."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.governance.views.actions import DecisionAction
from contracts.governance.views.assemblies import WorkView


class TopicState(StrEnum):
    """The state of a topic."""

    RAISED = "raised"  # 已提出
    ADMITTED = "admitted"  # 已受理
    DECLINED = "declined"  # 不予受理
    WITHDRAWN = "withdrawn"  # 已撤回
    DECIDED = "decided"  # 已议决


class TopicReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a topic after a command."""

    topic_id: UUID
    state: TopicState
    supporters: int
    hearing_required: bool
    version: int


class TopicView(msgspec.Struct, frozen=True, kw_only=True):
    """A topic, without the names of any persons.

    `raised_by` is the role of the person who raised the topic. `may_be_decided` says whether the topic can go
    to a vote. `hearing_id` is the hearing whose report was published.
    """

    topic_id: UUID
    community: str
    subject: str
    title: str
    text: str
    state: TopicState
    raised_by: str
    raised_at: datetime
    supporters: int
    hearing_required: bool
    may_be_decided: bool
    hearing_id: UUID | None = None
    case_id: UUID | None = None
    reason: str | None = None
    earlier_titles: tuple[str, ...] = ()


class TopicActions(msgspec.Struct, frozen=True, kw_only=True):
    """The actions that the caller may take on a topic. The action `hear` drafts a hearing on the topic."""

    topic_id: UUID
    actions: tuple[DecisionAction, ...]


class TopicPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of topics, newest first."""

    items: tuple[TopicView, ...]
    next_cursor: str | None


class SubjectView(msgspec.Struct, frozen=True, kw_only=True):
    """A subject that a topic can have.

    `hearing` is true if a decision on this subject requires a hearing first, `of_owners` is true if only the
    owners can take the decision, and `major` is true if three quarters of them must agree.
    """

    code: str
    name_zh: str
    name_en: str
    hearing: bool
    of_owners: bool = False
    major: bool = False


class Subjects(msgspec.Struct, frozen=True, kw_only=True):
    """All subjects, in the order of the official list."""

    items: tuple[SubjectView, ...]


class Proceeding(msgspec.Struct, frozen=True, kw_only=True):
    """A published `consultation`, `small_hearing`, `hearing`, `assembly` or `vote` on a topic.

    `adopted` is null unless an assembly or a vote has decided, and its result is certified.
    """

    kind: str
    about: UUID
    title: str
    cancelled: bool
    adopted: bool | None


class TopicCourse(msgspec.Struct, frozen=True, kw_only=True):
    """A topic's proceedings, from the least to the most formal, and the work that resulted from them."""

    proceedings: tuple[Proceeding, ...]
    work: tuple[WorkView, ...]


class MatterTitles(msgspec.Struct, frozen=True, kw_only=True):
    """The titles of topics, consultations, small hearings, tasks and joint conferences by their ids."""

    titles: dict[UUID, str]
