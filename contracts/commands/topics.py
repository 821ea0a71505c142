"""Commands on topics 议题 that residents decide on, and what governance shows of them."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.decision_actions import DecisionAction
from contracts.commands.governance import GovernanceCommand
from contracts.limits import Code, described, words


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


class TopicCommand(GovernanceCommand[TopicReceipt]):
    """A command on one topic."""

    command_id: UUID
    topic_id: UUID


class RaiseTopic(TopicCommand):
    """提出: raise a topic in your own community.

    A resident can promote a case of their own, the residents' committee any case of its community.
    """

    method: ClassVar[str] = "raise_topic"
    subject: Annotated[Code, described("A code of `GET /topics/subjects`.")]
    title: Annotated[str, words(2, 200)]
    text: Annotated[str, words(1, 5_000)]
    case_id: Annotated[UUID | None, described("The case that it is promoted from.")] = None


class SupportTopic(TopicCommand):
    """附议签名: sign a topic of your own community, once."""

    method: ClassVar[str] = "support_topic"


class RetractSupport(TopicCommand):
    """撤回签名: withdraw your own signature."""

    method: ClassVar[str] = "retract_support"


class WithdrawTopic(TopicCommand):
    """撤回议题: withdraw a topic of your own before it is admitted."""

    method: ClassVar[str] = "withdraw_topic"


class AdmitTopic(TopicCommand):
    """受理: admit a topic. `subject` corrects the subject under which it was raised.

    A subject that needs a hearing cannot be replaced by one that needs none.
    """

    method: ClassVar[str] = "admit_topic"
    reason: Annotated[str, words(2, 5_000)]
    subject: Code | None = None


class DeclineTopic(TopicCommand):
    """不予受理: decline a topic, with the reason."""

    method: ClassVar[str] = "decline_topic"
    reason: Annotated[str, words(2, 5_000)]


COMMANDS = (RaiseTopic, SupportTopic, RetractSupport, WithdrawTopic, AdmitTopic, DeclineTopic)


class TopicView(msgspec.Struct, frozen=True, kw_only=True):
    """A topic without any name. `raised_by` is a role; `may_be_decided` says whether it can go to a vote.

    `hearing_id` is the hearing whose report was published.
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


class TopicActions(msgspec.Struct, frozen=True, kw_only=True):
    """What the caller may do with a topic; `hear` is to draft its hearing."""

    topic_id: UUID
    actions: tuple[DecisionAction, ...]


class TopicPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of topics, newest first."""

    items: tuple[TopicView, ...]
    next_cursor: str | None


class SubjectView(msgspec.Struct, frozen=True, kw_only=True):
    """A subject of topics. `hearing` says whether a decision needs a hearing first."""

    code: str
    name_zh: str
    name_en: str
    hearing: bool


class Subjects(msgspec.Struct, frozen=True, kw_only=True):
    """All subjects, in the order of the official list."""

    items: tuple[SubjectView, ...]
