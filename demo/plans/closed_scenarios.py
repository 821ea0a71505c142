"""The scenarios in which a case is closed. Pure."""

from collections.abc import Callable
from datetime import timedelta

from contracts.vocabulary import SuspensionReason
from demo.plans import steps
from demo.plans.case_builder import INSPECTOR, CaseBuilder
from demo.plans.scenarios import (
    CENTRE,
    Scenario,
    archive_sometimes,
    check_and_close,
    complete,
    dissatisfied_rounds,
    extend,
    failed_calls,
    limit_at_least,
    limit_at_most,
    other_department,
    report_and_classify,
    return_and_redirect,
    sign_and_complete,
    suspend,
)
from demo.plans.slots import BEGIN, DAY, END

_SUSPENDED_DAYS = (9, 24)
_REASONS = (SuspensionReason.THIRD_PARTY, SuspensionReason.BUDGET, SuspensionReason.HEARING)
_LONG = (BEGIN, END - timedelta(days=30))
_FEW_DAYS = 5


def _standard_flow(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _anonymous_report(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    archive_sometimes(case)


def _order_returned(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    sign_and_complete(case)
    check_and_close(case)


def _order_returned_twice(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    steps.return_(case, CENTRE)
    steps.redirect(case, CENTRE)
    sign_and_complete(case)
    check_and_close(case)


def _order_recalled(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.recall(case)
    steps.redirect(case, other_department(case.lead))
    sign_and_complete(case)
    check_and_close(case)


def _extension_granted(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    extend(case)
    complete(case)
    check_and_close(case)


def _extension_denied(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_extension(case, 1)
    steps.deny_extension(case)
    complete(case)
    check_and_close(case)


def _suspension_ended_early(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    until = suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS))
    case.wait_until(until - case.rng.randint(1, 3) * DAY)
    steps.resume(case)
    _complete_soon_and_close(case)


def _suspension_until_review(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    # The order resumes by itself on the day of the review.
    case.wait_until(suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS)))
    _complete_soon_and_close(case)


def _complete_soon_and_close(case: CaseBuilder) -> None:
    case.wait_for_working_slots(1, 2)
    steps.complete(case)
    check_and_close(case)


def _suspension_denied(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_suspension(case, SuspensionReason.THIRD_PARTY, case.today + case.rng.randint(5, 20) * DAY)
    steps.deny_suspension(case)
    complete(case)
    check_and_close(case)


def _rework_after_failed_check(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.fail_check(case)
    sign_and_complete(case)
    check_and_close(case)


def _reporter_dissatisfied(times: int) -> Callable[[CaseBuilder], None]:
    """Return a scenario in which the reporter is dissatisfied `times` times."""

    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        dissatisfied_rounds(case, times)
        sign_and_complete(case)
        check_and_close(case)

    return build


def _conference_adopts(case: CaseBuilder) -> None:
    """After three rounds of dissatisfaction, the joint conference sets a new due date."""
    report_and_classify(case)
    dissatisfied_rounds(case, 3)
    steps.adopt(case, case.today + 21 * DAY)
    sign_and_complete(case)
    check_and_close(case)


def _conference_declines(case: CaseBuilder) -> None:
    """The joint conference decides to take no further action."""
    report_and_classify(case)
    dissatisfied_rounds(case, 3)
    steps.decline(case)


def _reporter_unreachable(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    failed_calls(case, 3)
    steps.unreachable(case)


def _details_requested(case: CaseBuilder) -> None:
    steps.report(case)
    steps.ask(case)
    steps.answer(case)
    steps.classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _co_handler_completes(case: CaseBuilder) -> None:
    other = other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.complete_part(case, other)
    complete(case)
    check_and_close(case)


def _co_handler_excused(case: CaseBuilder) -> None:
    other = other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.excuse_part(case, other)
    complete(case)
    check_and_close(case)


def _case_reopened(by: str | None = None) -> Callable[[CaseBuilder], None]:
    """Return a scenario in which the closed case is reopened."""

    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        sign_and_complete(case)
        steps.pass_check(case)
        steps.satisfied(case)
        steps.reopen(case, by or case.details.reporter)
        sign_and_complete(case)
        check_and_close(case)

    return build


SCENARIOS: dict[str, Scenario] = {
    each.name: each
    for each in (
        Scenario("straight", _standard_flow),
        Scenario("anonymous", _anonymous_report, anonymous=True),
        Scenario("returned", _order_returned),
        Scenario(
            "returned twice",
            _order_returned_twice,
            lambda matter: other_department(matter.department) != CENTRE,
        ),
        Scenario("recalled", _order_recalled, limit_at_least(1)),
        Scenario("extended", _extension_granted, limit_at_least(3)),
        Scenario("not extended", _extension_denied, limit_at_least(3)),
        Scenario("suspended", _suspension_ended_early, limit_at_least(5)),
        Scenario("suspended until", _suspension_until_review, limit_at_least(5)),
        Scenario("not suspended", _suspension_denied, limit_at_least(5)),
        Scenario("reworked", _rework_after_failed_check),
        Scenario("dissatisfied", _reporter_dissatisfied(1)),
        Scenario("dissatisfied twice", _reporter_dissatisfied(2), period=_LONG),
        Scenario("adopted", _conference_adopts, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("declined", _conference_declines, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("unreachable", _reporter_unreachable),
        Scenario("asked", _details_requested, categorised=False),
        Scenario("together", _co_handler_completes, limit_at_least(1), categorised=False),
        Scenario("alone after all", _co_handler_excused, limit_at_least(1), categorised=False),
        Scenario("reopened", _case_reopened()),
        Scenario("reopened by the inspector", _case_reopened(INSPECTOR)),
    )
}
STRAIGHT = SCENARIOS["straight"]
