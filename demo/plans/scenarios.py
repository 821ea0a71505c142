"""The building blocks that the scenarios share. Pure."""

from collections.abc import Callable
from datetime import date
from typing import NamedTuple

from contracts.vocabulary import SuspensionReason
from demo.plans import steps
from demo.plans.case_builder import CaseBuilder
from demo.plans.matters import Matter
from demo.plans.planned_case import FinalState
from demo.plans.slots import BEGIN, DAY, END

_LATE = 0.05
_ARCHIVED_BY_HAND = 0.65
# The department that another one suggests, and the dispatcher chooses, when it returns an order.
_OTHER_DEPARTMENT = {
    "CGJ": "ZJJ",
    "ZJJ": "CGJ",
    "STJ": "CGJ",
    "GAF": "CGJ",
    "XFD": "YJJ",
    "YJJ": "ZJJ",
    "COM": "MZJ",
    "MZJ": "RSJ",
    "RSJ": "MZJ",
    "GRS": "ZJJ",
    "GSS": "ZJJ",
    "SCJ": "CGJ",
    "WJJ": "YBJ",
}
CENTRE = "DDC"


class Scenario(NamedTuple):
    """The sequence of steps that a case takes through the closed loop.

    `build` adds the steps to a case. `fits` tells whether the scenario suits a matter. If `categorised` is
    false, the dispatcher has to classify the case. The case begins within `period`, whose end is exclusive.
    """

    name: str
    build: Callable[[CaseBuilder], None]
    fits: Callable[[Matter], bool] = lambda _: True
    categorised: bool = True
    anonymous: bool = False
    final_state: FinalState = FinalState.CLOSED
    period: tuple[date, date] = (BEGIN, END)


def limit_at_least(min_days: int) -> Callable[[Matter], bool]:
    """Return a filter for non-urgent matters with a time limit of at least `min_days` days."""
    return lambda matter: not matter.urgent and matter.limit.days >= min_days


def limit_at_most(max_days: int) -> Callable[[Matter], bool]:
    """Return a filter for matters with a time limit of at most `max_days` days."""
    return lambda matter: matter.limit.days <= max_days


def suggest_other_department(department: str) -> str:
    """Return the department that `department` suggests instead of itself when it returns an order."""
    return _OTHER_DEPARTMENT.get(department, CENTRE)


def report_and_classify(case: CaseBuilder) -> None:
    """Report the case, and classify it where the reporter has not."""
    steps.report(case)
    if not case.details.categorised:
        steps.classify(case)


def sign_and_complete(case: CaseBuilder) -> None:
    """The department signs for the order, works on it, and completes it."""
    steps.sign(case)
    complete(case)


def complete(case: CaseBuilder) -> None:
    """The department completes the order, occasionally late."""
    case.wait_until_done(late=case.rng.random() < _LATE)
    steps.complete(case)


def check_and_close(case: CaseBuilder) -> None:
    """The grid worker confirms the result, and the reporter is satisfied."""
    steps.pass_check(case)
    steps.record_satisfied(case)
    archive_sometimes(case)


def archive_sometimes(case: CaseBuilder) -> None:
    """Have the archivist archive the case two times in three; otherwise a timer does after fifteen days."""
    if case.rng.random() < _ARCHIVED_BY_HAND:
        case.wait_for_working_slots(1, 8)
        if case.slot < len(case.slots):
            steps.archive(case)


def return_and_redirect(case: CaseBuilder) -> None:
    """退回, 改派: the department returns the order, and the dispatcher redirects it."""
    other = suggest_other_department(case.lead)
    steps.return_(case, other)
    steps.redirect(case, other)


def extend(case: CaseBuilder) -> None:
    """申请延期, 准予延期: an extension is requested and granted."""
    days = max(1, case.matter.limit.days // 2)
    steps.ask_extension(case, days)
    steps.grant_extension(case, days)


def suspend(case: CaseBuilder, days: tuple[int, int], reason: SuspensionReason) -> date:
    """申请挂起, 准予挂起: suspend the order for about `days` days; return the review date."""
    until = case.today + case.rng.randint(*days) * DAY
    steps.ask_suspension(case, reason, until)
    steps.grant_suspension(case, until)
    return until


def add_dissatisfied_rounds(case: CaseBuilder, times: int) -> None:
    """Add `times` rounds in which the reporter is dissatisfied with the result."""
    for _ in range(times):
        sign_and_complete(case)
        steps.pass_check(case)
        steps.record_dissatisfied(case)


def add_failed_calls(case: CaseBuilder, times: int) -> None:
    """Add `times` unanswered calls; three calls are spread over two working days."""
    for _ in range(times):
        case.wait_for_working_slots()
        steps.record_failed_call(case)
