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


def _straight(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _anonymous(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    archive_sometimes(case)


def _returned(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    sign_and_complete(case)
    check_and_close(case)


def _returned_twice(case: CaseBuilder) -> None:
    report_and_classify(case)
    return_and_redirect(case)
    steps.return_(case, CENTRE)
    steps.redirect(case, CENTRE)
    sign_and_complete(case)
    check_and_close(case)


def _recalled(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.recall(case)
    steps.redirect(case, other_department(case.lead))
    sign_and_complete(case)
    check_and_close(case)


def _extended(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    extend(case)
    complete(case)
    check_and_close(case)


def _not_extended(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_extension(case, 1)
    steps.deny_extension(case)
    complete(case)
    check_and_close(case)


def _suspended(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    until = suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS))
    case.wait_until(until - case.rng.randint(1, 3) * DAY)
    steps.resume(case)
    _soon_done(case)


def _suspended_until(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    # The order resumes by itself on the day of the review.
    case.wait_until(suspend(case, _SUSPENDED_DAYS, case.rng.choice(_REASONS)))
    _soon_done(case)


def _soon_done(case: CaseBuilder) -> None:
    case.wait_for_working_slots(1, 2)
    steps.complete(case)
    check_and_close(case)


def _not_suspended(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.ask_suspension(case, SuspensionReason.THIRD_PARTY, case.today + case.rng.randint(5, 20) * DAY)
    steps.deny_suspension(case)
    complete(case)
    check_and_close(case)


def _reworked(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.fail_check(case)
    sign_and_complete(case)
    check_and_close(case)


def _dissatisfied(times: int) -> Callable[[CaseBuilder], None]:
    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        dissatisfied_rounds(case, times)
        sign_and_complete(case)
        check_and_close(case)

    return build


def _adopted(case: CaseBuilder) -> None:
    report_and_classify(case)
    dissatisfied_rounds(case, 3)
    steps.adopt(case, case.today + 21 * DAY)
    sign_and_complete(case)
    check_and_close(case)


def _declined(case: CaseBuilder) -> None:
    report_and_classify(case)
    dissatisfied_rounds(case, 3)
    steps.decline(case)


def _unreachable(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)
    failed_calls(case, 3)
    steps.unreachable(case)


def _asked(case: CaseBuilder) -> None:
    steps.report(case)
    steps.ask(case)
    steps.answer(case)
    steps.classify(case)
    sign_and_complete(case)
    check_and_close(case)


def _together(case: CaseBuilder) -> None:
    other = other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.complete_part(case, other)
    complete(case)
    check_and_close(case)


def _alone_after_all(case: CaseBuilder) -> None:
    other = other_department(case.lead)
    steps.report(case)
    steps.classify(case, other)
    steps.sign(case)
    steps.excuse_part(case, other)
    complete(case)
    check_and_close(case)


def _reopened(by: str | None = None) -> Callable[[CaseBuilder], None]:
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
        Scenario("straight", _straight),
        Scenario("anonymous", _anonymous, anonymous=True),
        Scenario("returned", _returned),
        Scenario(
            "returned twice", _returned_twice, lambda matter: other_department(matter.department) != CENTRE
        ),
        Scenario("recalled", _recalled, limit_at_least(1)),
        Scenario("extended", _extended, limit_at_least(3)),
        Scenario("not extended", _not_extended, limit_at_least(3)),
        Scenario("suspended", _suspended, limit_at_least(5)),
        Scenario("suspended until", _suspended_until, limit_at_least(5)),
        Scenario("not suspended", _not_suspended, limit_at_least(5)),
        Scenario("reworked", _reworked),
        Scenario("dissatisfied", _dissatisfied(1)),
        Scenario("dissatisfied twice", _dissatisfied(2), period=_LONG),
        Scenario("adopted", _adopted, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("declined", _declined, limit_at_most(_FEW_DAYS), period=_LONG),
        Scenario("unreachable", _unreachable),
        Scenario("asked", _asked, categorised=False),
        Scenario("together", _together, limit_at_least(1), categorised=False),
        Scenario("alone after all", _alone_after_all, limit_at_least(1), categorised=False),
        Scenario("reopened", _reopened()),
        Scenario("reopened by the inspector", _reopened(INSPECTOR)),
    )
}
STRAIGHT = SCENARIOS["straight"]
