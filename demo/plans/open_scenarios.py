"""The scenarios in which a case is still open at the end, was settled on the spot, or was cancelled. Pure."""

from collections.abc import Callable
from datetime import date

from contracts.vocabulary import SuspensionReason
from demo.plans import steps
from demo.plans.case_builder import CaseBuilder
from demo.plans.planned_case import FinalState
from demo.plans.scenarios import (
    Scenario,
    add_dissatisfied_rounds,
    add_failed_calls,
    archive_sometimes,
    extend,
    limit_at_least,
    report_and_classify,
    sign_and_complete,
    suggest_other_department,
    suspend,
)
from demo.plans.slots import BEGIN, END

_AUTUMN = (date(2012, 9, 20), END)
_LATELY = (date(2012, 11, 12), END)
# A reporter who is asked on these days need not have answered yet.
_THE_LAST_DAYS = (date(2012, 11, 29), END)
# Reviews are at most thirty days ahead; these come after the end of the plan.
_SINCE_NOVEMBER = (date(2012, 11, 6), date(2012, 11, 26))
_REVIEWED_AFTER_DAYS = (26, 29)
_LONG_AGO = (BEGIN, date(2012, 10, 20))
_LONG_ENOUGH = (BEGIN, date(2012, 11, 20))


def _plan_work_in_progress(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)


def _plan_granted_extension(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    extend(case)


def _plan_return(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.return_(case, suggest_other_department(case.lead))


def _plan_recall(case: CaseBuilder) -> None:
    report_and_classify(case)
    steps.sign(case)
    steps.recall(case)


def _plan_suspension(reason: SuspensionReason) -> Callable[[CaseBuilder], None]:
    def build(case: CaseBuilder) -> None:
        report_and_classify(case)
        steps.sign(case)
        suspend(case, _REVIEWED_AFTER_DAYS, reason)

    return build


def _plan_until_check(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)


def _plan_until_return_visit(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.pass_check(case)


def _plan_two_failed_calls(case: CaseBuilder) -> None:
    _plan_until_return_visit(case)
    add_failed_calls(case, 2)


def _plan_rework(case: CaseBuilder) -> None:
    report_and_classify(case)
    sign_and_complete(case)
    steps.fail_check(case)
    steps.sign(case)


def _plan_dissatisfaction(case: CaseBuilder) -> None:
    report_and_classify(case)
    add_dissatisfied_rounds(case, 1)
    steps.sign(case)


def _plan_until_conference(case: CaseBuilder) -> None:
    report_and_classify(case)
    add_dissatisfied_rounds(case, 3)


def _plan_request_for_details(case: CaseBuilder) -> None:
    steps.report(case)
    steps.ask(case)


def _plan_settlement_on_spot(case: CaseBuilder) -> None:
    steps.settle_on_spot(case)
    archive_sometimes(case)


def _plan_withdrawal(case: CaseBuilder) -> None:
    steps.report(case)
    steps.withdraw(case)


def _plan_refusal(case: CaseBuilder) -> None:
    steps.report(case)
    steps.refuse(case)


SCENARIOS: dict[str, Scenario] = {
    each.name: each
    for each in (
        Scenario(
            "unsorted", steps.report, categorised=False, final_state=FinalState.OPEN, period=_THE_LAST_DAYS
        ),
        Scenario(
            "unanswered",
            _plan_request_for_details,
            categorised=False,
            final_state=FinalState.OPEN,
            period=_THE_LAST_DAYS,
        ),
        Scenario("unsigned", report_and_classify, final_state=FinalState.OPEN, period=_LATELY),
        Scenario("in progress", _plan_work_in_progress, final_state=FinalState.OPEN, period=_AUTUMN),
        Scenario(
            "given more time",
            _plan_granted_extension,
            limit_at_least(3),
            final_state=FinalState.OPEN,
            period=_AUTUMN,
        ),
        Scenario("returned still", _plan_return, final_state=FinalState.OPEN, period=_LATELY),
        Scenario(
            "recalled still", _plan_recall, limit_at_least(1), final_state=FinalState.OPEN, period=_LATELY
        ),
        Scenario(
            "suspended for the season",
            _plan_suspension(SuspensionReason.SEASON),
            limit_at_least(5),
            final_state=FinalState.OPEN,
            period=_SINCE_NOVEMBER,
        ),
        Scenario(
            "suspended by a court",
            _plan_suspension(SuspensionReason.COURT),
            limit_at_least(5),
            final_state=FinalState.OPEN,
            period=_SINCE_NOVEMBER,
        ),
        Scenario(
            "suspended for money",
            _plan_suspension(SuspensionReason.BUDGET),
            limit_at_least(5),
            final_state=FinalState.OPEN,
            period=_SINCE_NOVEMBER,
        ),
        Scenario("unchecked", _plan_until_check, final_state=FinalState.OPEN, period=_LATELY),
        Scenario("unvisited", _plan_until_return_visit, final_state=FinalState.OPEN, period=_LATELY),
        Scenario("not reached", _plan_two_failed_calls, final_state=FinalState.OPEN, period=_LATELY),
        Scenario("worked at again", _plan_rework, final_state=FinalState.OPEN, period=_AUTUMN),
        Scenario("dissatisfied still", _plan_dissatisfaction, final_state=FinalState.OPEN, period=_AUTUMN),
        Scenario(
            "before the conference", _plan_until_conference, final_state=FinalState.OPEN, period=_LONG_AGO
        ),
        Scenario("settled on the spot", _plan_settlement_on_spot),
        Scenario("withdrawn", _plan_withdrawal, categorised=False, final_state=FinalState.ASIDE),
        Scenario(
            "given up",
            _plan_request_for_details,
            categorised=False,
            final_state=FinalState.ASIDE,
            period=_LONG_ENOUGH,
        ),
        Scenario("refused", _plan_refusal, categorised=False, final_state=FinalState.ASIDE),
    )
}
