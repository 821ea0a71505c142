"""Checks that each archived case has exactly one seal, and that all copies of the seal are equal."""

from collections import defaultdict
from collections.abc import Iterator

from tools.fault.checks.recorded_run import RecordedRun
from tools.fault.checks.violations import Kind, Violation


def check(run: RecordedRun) -> Iterator[Violation]:
    """Yield a violation for each case with no seal, several seals, or a seal that is logged twice."""
    leaves: defaultdict[str, list[str]] = defaultdict(list)
    for leaf in run.state.leaves:
        leaves[leaf.case_id].append(leaf.seal)
    for case in run.state.cases:
        logged = leaves.get(case.case_id, [])
        if len(logged) > 1:
            yield Violation(
                Kind.DOUBLED, f"case {case.case_id} stands {len(logged)} times in the archive's log"
            )
        noted = [line.detail["seal"] for line in case.life if "seal" in line.detail]
        seals = dict.fromkeys(seal for seal in (case.seal, *noted, *logged) if seal)
        if len(seals) > 1:
            yield Violation(Kind.DOUBLED, f"case {case.case_id} has {len(seals)} seals")
        if case.state == "archived" and not seals:
            yield Violation(Kind.LOST, f"case {case.case_id} is archived without a seal")
    for index, leaf in enumerate(run.state.leaves):
        if leaf.index != index:
            yield Violation(Kind.DISORDERED, f"the archive's log has leaf {leaf.index} at {index}")
            return
    for case_id in leaves.keys() - run.cases.keys():
        yield Violation(Kind.LOST, f"case {case_id} was sealed in the archive's log and is not there")


def count_unlogged(run: RecordedRun) -> int:
    """Return how many archived cases are not in the archive's log yet: a timer adds them."""
    logged = {leaf.case_id for leaf in run.state.leaves}
    return sum(case.state == "archived" and case.case_id not in logged for case in run.state.cases)
