"""Refusals of decision rules: one class for each cause, with its public code. Pure."""

from chassis.refusal import Refusal


class RuleRefusal(Refusal):
    """The base class of the refusals of decision rules."""


class UnknownRule(RuleRefusal):
    """There is no rule with this code."""

    code = "not_found"


class MissingCount(RuleRefusal):
    """A count that the rule needs is missing; `field` names it."""

    code = "invalid"


class ImpossibleCounts(RuleRefusal):
    """A count exceeds its total; `field` names the count and `whole` the total."""

    code = "invalid"


class UnusedCount(RuleRefusal):
    """The rule does not use one of the given counts; `field` names it."""

    code = "invalid"
