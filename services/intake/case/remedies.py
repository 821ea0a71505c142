"""Which results stand until they are appealed or reviewed, so that no objection sends them back. Pure."""

from chassis.refusal import Conflict
from contracts.procedures import Remedy
from services.intake.case.case import Case
from services.intake.case.guard_input import GuardInput
from services.intake.case.records import get_application


def result_stands(case: Case) -> bool:
    """Return whether a case's result is a decision or a petition's answer.

    An ordinary report about a benefit that has ended without a decision leaves nothing to appeal against, so
    it can be sent back. So can any danger.
    """
    remedy = case.restriction.rules.remedy
    is_decision = case.conclusion is not None or get_application(case) is not None
    return not case.holds_danger and (remedy is Remedy.REVIEW or (remedy is Remedy.APPEAL and is_decision))


def require_revisable_result(facts: GuardInput) -> None:
    """The result is neither a decision on an application nor a petition's answer. Raises: Conflict."""
    if not result_stands(facts.case):
        return
    if facts.case.restriction.rules.remedy is Remedy.REVIEW:
        raise Conflict("an answered petition is not reopened; ask for a review, as the answer explains")
    raise Conflict("a decided application is not reopened; appeal as the decision explains, or apply again")
