"""Refusals of assembly commands: one class for each cause, with its public code. Pure."""

from chassis.refusal import Conflict, NotFound, Refusal


class AssemblyExists(Conflict):
    """An assembly with this id exists."""


class UnknownAssembly(NotFound):
    """There is no assembly with this id."""


class UnknownPoint(NotFound):
    """The agenda point or the objection does not exist in this assembly."""


class TooLate(Refusal):
    """The objection period has ended."""

    code = "objection_period_over"


class PointsOpen(Refusal):
    """The hands for some points have not been counted yet."""

    code = "points_open"


class ObjectionNeeded(Refusal):
    """A published result can be corrected only after an objection has been upheld."""

    code = "objection_needed"


class ObjectionUpheld(Refusal):
    """An objection was upheld, and nothing has been corrected since."""

    code = "objection_upheld"


class NotCounted(Refusal):
    """The hands for this point have not been counted yet, so there is nothing to correct."""

    code = "points_open"


class NotPassed(Refusal):
    """Work cannot be dispatched for a point that has not passed."""

    code = "not_passed"


class NoRepresentatives(Refusal):
    """The representatives' term ended with their committee, and no new ones have been elected.

    Source: 居委会组织法, article 13.
    """

    code = "no_representatives"


class ContradictsRegister(Refusal):
    """The typed number entitled to attend differs from the register, and no reason was confirmed."""

    code = "please_confirm"
    says = "the number entitled contradicts the register; use the register's, or give a reason and confirm it"


class NotAnAdultResident(Refusal):
    """The person is not on the community's roll of adults."""

    says = "only an adult who lives in this community can be chosen; check their entry among the residents"
