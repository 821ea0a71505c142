"""Checks that every accepted report became exactly the case named in its response, and has an outcome."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator

from tools.fault.checks.lifecycle import TERMINAL
from tools.fault.checks.recorded_run import Op, RecordedRun
from tools.fault.checks.violations import Kind, Violation
from tools.fault.final_state import FinalCase

_NUMBER = re.compile(r"\d{6}-(?P<day>\d{8})-(?P<sequence>\d{6,})")


def check(run: RecordedRun) -> Iterator[Violation]:
    """Yield the violations of reports."""
    for op in run.reports.values():
        if op.accepted:
            yield from _check_accepted(op, run)
        elif op.refused:
            for case in run.cases_of.get(op.name, ()):
                yield Violation(
                    Kind.FALSE_REFUSAL, f"report {op.name} was refused, yet it is case {case.case_id}"
                )
        yield from _check_single_case(op, run.cases_of.get(op.name, []))
    yield from _check_unique_numbers(run)


def count_missing_numbers(run: RecordedRun) -> int:
    """Return how many case numbers are missing between 1 and the last one of each day."""
    days: defaultdict[str, set[int]] = defaultdict(set)
    for case in run.state.cases:
        match = _NUMBER.fullmatch(case.number)
        if match:
            days[match["day"]].add(int(match["sequence"]))
    return sum(max(found) - len(found) for found in days.values())


def _check_accepted(op: Op, run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation unless an accepted report was answered with its own case, and that case has ended."""
    yield from _check_responses(op, run)
    if len(op.answers) > 1:
        yield Violation(Kind.DOUBLED, f"report {op.name} was answered with {' and '.join(op.answers)}")
    ends = [case.state for case in run.cases_of.get(op.name, ()) if case.state in TERMINAL]
    if not ends:
        states = " and ".join(case.state for case in run.cases_of.get(op.name, ())) or "missing"
        yield Violation(Kind.LOST, f"report {op.name} was accepted and has no outcome: its state is {states}")


def _check_responses(op: Op, run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation if a report's responses name no case, or one that is missing, foreign or unlisted."""
    if not op.answers:
        yield Violation(Kind.FALSE_201, f"report {op.name} was accepted without naming a case")
    for case_id in op.answers:
        case = run.cases.get(case_id)
        if case is None:
            yield Violation(
                Kind.FALSE_201, f"report {op.name} was answered with case {case_id}, which is not there"
            )
        elif run.op_of.get(case_id) != op.name:
            whose = run.op_of.get(case_id, "another client")
            yield Violation(
                Kind.FALSE_201, f"report {op.name} was answered with case {case_id}, which is {whose}'s"
            )
        elif not case.listed:
            yield Violation(Kind.LOST, f"report {op.name}: case {case_id} is there, and no list has it")


def _check_single_case(op: Op, cases: list[FinalCase]) -> Iterator[Violation]:
    if len(cases) > 1:
        names = " and ".join(case.case_id for case in cases)
        yield Violation(Kind.DOUBLED, f"report {op.name} has become {len(cases)} cases: {names}")


def _check_unique_numbers(run: RecordedRun) -> Iterator[Violation]:
    for number, times in Counter(case.number for case in run.state.cases).items():
        if times > 1:
            yield Violation(Kind.DOUBLED, f"{times} cases have the number {number}")
