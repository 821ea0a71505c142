"""Refusals shared by several kinds of decision: one class for each cause, with its public code. Pure."""

from chassis.refusal import Refusal


class AlreadyResolved(Refusal):
    """The agenda item, objection or point has already been resolved, answered, counted or dispatched."""

    code = "already_resolved"


class UnsuitableRule(Refusal):
    """The rule is not in force or does not suit this decision; `field` names the mismatch."""

    code = "rule_unfit"


class NoticeTooShort(Refusal):
    """The notice comes too late; `at_least` is the required number of days."""

    code = "notice_too_short"


class QuorumMissed(Refusal):
    """Too few are present for a decision; the fields give the counts."""

    code = "quorum_missed"


class ObjectionsOpen(Refusal):
    """Some objections have not been answered yet; a field counts them."""

    code = "objections_open"


class TooEarly(Refusal):
    """The announced time has not come, or a period of the rule has not ended."""

    code = "too_early"
