"""The scenarios in which a case is closed. Pure."""

from collections.abc import Callable
from datetime import timedelta

from contracts.vocabulary import SuspensionReason
from demo.plans import steps
from demo.plans.case_builder import INSPECTOR, CaseBuilder
from demo.plans.scenarios import (
    CENTRE,
    Scenario,
    add_dissatisfied_rounds,
    add_failed_calls,
    archive_sometimes,
    check_and_close,
    complete,
    extend,
    limit_at_least,
    limit_at_most,
    report_and_classify,
    return_and_redirect,
    sign_and_complete,
    suggest_other_department,
    suspend,
)
from demo.plans.slots import BEGIN, DAY, END

_SUSPENDED_DAYS = (9, 24)
_REASONS = (SuspensionReason.THIRD_PARTY, SuspensionReason.BUDGET, SuspensionReason.HEARING)
_LONG = (BEGIN, END - timedelta(days=30))
_FEW_DAYS = 5


def _plan_standard_flow(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _plan_anonymous_report(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    archive_sometimes(case)


def _plan_return(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    sign_and_complete(case)
    check_and_close(case)


def _plan_two_returns(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    steps.return_(case, CENTRE)
    steps.redirect(case, CENTRE)
    sign_and_complete(case)
    check_and_close(case)


def _plan_recall(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.recall(case)
    steps.redirect(case, suggest_other_department(case.lead))
    sign_and_complete(case)
    check_and_close(case)


def _plan_granted_extension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    extend(case)
    complete(case)
    check_and_close(case)


def _plan_denied_extension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_extension(case, 1)
    steps.deny_extension(case)
    complete(case)
    check_and_close(case)


def _plan_short_suspension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    until = suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS))
    case.wait_until(until - case.rng.randint(1, 3) * DAY)
    steps.resume(case)
    _complete_soon_and_close(case)


def _plan_full_suspension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    # The order resumes by itself on the day of the review.
    case.wait_until(suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS)))
    _complete_soon_and_close(case)


def _complete_soon_and_close(case: CaseBuilder) -> None:
    case.wait_for_working_slots(1, 2)
    steps.complete(case)
    check_and_close(case)


def _plan_denied_suspension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_suspension(case, SuspensionReason.THIRD_PARTY, case.today + case.rng.randint(5, 20) * DAY)
    steps.deny_suspension(case)
    complete(case)
    check_and_close(case)


def _plan_failed_check(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.fail_check(case)
    sign_and_complete(case)
    check_and_close(case)


def _plan_dissatisfaction(times: int) -> Callable[[CaseBuilder], None]:
    """Return a scenario in which the reporter is dissatisfied `times` times."""

    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        add_dissatisfied_rounds(case, times)
        sign_and_complete(case)
        check_and_close(case)

    return build


def _plan_conference_adoption(case: CaseBuilder) -> None:
    """After three rounds of dissatisfaction, the joint conference sets a new due date."""
    report_and_classify(case)
    add_dissatisfied_rounds(case, 3)
    steps.adopt(case, case.today + 21 * DAY)
    sign_and_complete(case)
    check_and_close(case)


def _plan_conference_refusal(case: CaseBuilder) -> None:
    """The joint conference decides to take no further action."""
    report_and_classify(case)
    add_dissatisfied_rounds(case, 3)
    steps.decline(case)


def _plan_unreachable_reporter(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    add_failed_calls(case, 3)
    steps.record_unreachable(case)


def _plan_request_for_details(case: CaseBuilder) -> None:
    steps.report(case)
    steps.ask(case)
    steps.answer(case)
    steps.classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _plan_completed_part(case: CaseBuilder) -> None:
    other = suggest_other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.complete_part(case, other)
    complete(case)
    check_and_close(case)


def _plan_excused_part(case: CaseBuilder) -> None:
    other = suggest_other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.excuse_part(case, other)
    complete(case)
    check_and_close(case)


def _plan_reopening(by: str | None = None) -> Callable[[CaseBuilder], None]:
    """Return a scenario in which the closed case is reopened."""

    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        sign_and_complete(case)
        steps.pass_check(case)
        steps.record_satisfied(case)
        steps.reopen(case, by or case.details.reporter)
        sign_and_complete(case)
        check_and_close(case)

    return build


SCENARIOS: dict[str, Scenario] = {
    each.name: each
    for each in (
        Scenario("straight", _plan_standard_flow),
        Scenario("anonymous", _plan_anonymous_report, anonymous=True),
        Scenario("returned", _plan_return),
        Scenario(
            "returned twice",
            _plan_two_returns,
            lambda matter: suggest_other_department(matter.department) != CENTRE,
        ),
        Scenario("recalled", _plan_recall, limit_at_least(1)),
        Scenario("extended", _plan_granted_extension, limit_at_least(3)),
        Scenario("not extended", _plan_denied_extension, limit_at_least(3)),
        Scenario("suspended", _plan_short_suspension, limit_at_least(5)),
        Scenario("suspended until", _plan_full_suspension, limit_at_least(5)),
        Scenario("not suspended", _plan_denied_suspension, limit_at_least(5)),
        Scenario("reworked", _plan_failed_check),
        Scenario("dissatisfied", _plan_dissatisfaction(1)),
        Scenario("dissatisfied twice", _plan_dissatisfaction(2), period=_LONG),
        Scenario("adopted", _plan_conference_adoption, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("declined", _plan_conference_refusal, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("unreachable", _plan_unreachable_reporter),
        Scenario("asked", _plan_request_for_details, categorised=False),
        Scenario("together", _plan_completed_part, limit_at_least(1), categorised=False),
        Scenario("alone after all", _plan_excused_part, limit_at_least(1), categorised=False),
        Scenario("reopened", _plan_reopening()),
        Scenario("reopened by the inspector", _plan_reopening(INSPECTOR)),
    )
}
STRAIGHT = SCENARIOS["straight"]
