"""Refusals of topic commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, NotFound, Refusal


class TopicExists(Conflict):
    """A topic with this id exists."""


class UnknownTopic(NotFound):
    """There is no such topic, or the caller may not see it."""


class UnknownCase(NotFound):
    """There is no such case, or the caller may not raise a topic from it."""


class UnknownSubject(Refusal):
    """There is no subject with this code."""

    code = "unknown_subject"


class HearingRequired(Refusal):
    """The topic needs a hearing before it is decided."""

    code = "hearing_required"


class TopicUnderWay(Refusal):
    """A hearing, an assembly or a vote on the topic is not over."""

    code = "topic_under_way"


class SupportedBefore(Refusal):
    """This person has signed already."""

    code = "supported_before"


class NotSupported(Refusal):
    """This person has not signed."""

    code = "not_supported"
