"""Commands on topics 议题 that residents decide on."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.topics import TopicReceipt
from contracts.limits import Code, described, words


class TopicCommand(GovernanceCommand[TopicReceipt]):
    """A command on one topic."""

    command_id: UUID
    topic_id: UUID


class RaiseTopic(TopicCommand):
    """提出: raise a topic in your own community.

    A topic can be made from a case. A resident can use one of their own cases, and the residents' committee
    can use any case of its community.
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
    """受理: admit a topic. `subject` corrects the subject under which the topic was raised.

    A subject that requires a hearing cannot be replaced by a subject that does not.
    """

    method: ClassVar[str] = "admit_topic"
    reason: Annotated[str, words(2, 5_000)]
    subject: Code | None = None


class CorrectTopicTitle(TopicCommand):
    """更正标题: correct the title of an admitted topic. The earlier one stays public."""

    method: ClassVar[str] = "correct_topic_title"
    title: Annotated[str, words(2, 200)]


class DeclineTopic(TopicCommand):
    """不予受理: decline a topic, with the reason.

    An admitted topic can be declined while no hearing, assembly or vote on it is under way.
    """

    method: ClassVar[str] = "decline_topic"
    reason: Annotated[str, words(2, 5_000)]
