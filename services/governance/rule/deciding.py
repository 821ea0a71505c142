"""Applies a decision rule to counts, using integer comparisons and no division. Pure."""

from collections.abc import Callable, Iterable
from operator import ge, gt, le

import msgspec

from contracts.governance.views.rules import (
    Comparison,
    Counts,
    DecisionRule,
    Demand,
    Inequality,
    Judged,
    Outcome,
    Term,
    Verdict,
)
from services.governance.rule.errors import ImpossibleCounts, MissingCount, UnusedCount

_COMPARE: dict[Comparison, Callable[[int, int], bool]] = {
    Comparison.MORE: gt,
    Comparison.AT_LEAST: ge,
    Comparison.AT_MOST: le,
}

# Maps each count to the total that it is part of.
WHOLES = {
    "p": ("n", "m"),
    "y": ("p",),
    "a": ("N",),
    "r": ("reps",),
    "reps": ("m",),
    "g": ("groups",),
    "s": ("owners",),
    "P_area": ("T_area",),
    "Y_area": ("P_area",),
    "P_heads": ("T_heads",),
    "Y_heads": ("P_heads",),
}


def decide(rule: DecisionRule, counts: Counts) -> Outcome:
    """Return the outcome of a decision: whether it is valid and, if so, whether it has passed.

    An abstention counts as taking part (`p`) but not as a yes (`y`). A tie fails, and without a quorum
    nothing is decided. Raises: MissingCount, ImpossibleCounts.
    """
    refuse_impossible(counts)
    valid_if, passes_if = _evaluate_all(rule.valid_if, counts), _evaluate_all(rule.passes_if, counts)
    invalid = tuple(each for each in valid_if if not each.holds)
    if invalid:
        return Outcome(
            valid=False, passed=None, decided_by=format_inequalities(invalid), inequalities=valid_if
        )
    failed = tuple(each for each in passes_if if not each.holds)
    return Outcome(
        valid=True,
        passed=not failed,
        decided_by=format_inequalities(failed or passes_if),
        inequalities=(*valid_if, *passes_if),
    )


def decide_quorum(rule: DecisionRule, counts: Counts) -> Outcome:
    """Check only the quorum, and return an `Outcome` whose `valid` field holds the result.

    The outcome's `passed` field is None. Raises: MissingCount, ImpossibleCounts.
    """
    refuse_impossible(counts)
    valid_if = _evaluate_all(rule.valid_if, counts)
    invalid = tuple(each for each in valid_if if not each.holds)
    return Outcome(
        valid=not invalid,
        passed=None,
        decided_by=format_inequalities(invalid or valid_if),
        inequalities=valid_if,
    )


def check_demand(rule: DecisionRule, counts: Counts) -> Demand | None:
    """Evaluate whether enough people have asked for a meeting or vote to be held (the rule's `demand`).

    Returns None if the rule has no such threshold. Meeting one threshold is enough, and thresholds without a
    count are skipped.

    Raises: MissingCount, ImpossibleCounts.
    """
    if not rule.demand:
        return None
    refuse_impossible(counts)
    counted = [each for each in rule.demand if getattr(counts, each.left.name) is not None]
    ways = _evaluate_all(counted or rule.demand, counts)
    met = tuple(each for each in ways if each.holds)
    return Demand(met=bool(met), decided_by=format_inequalities(met or ways), inequalities=ways)


def refuse_impossible(counts: Counts) -> None:
    """Check that no count exceeds the total that it is part of. Raises: ImpossibleCounts."""
    for part, wholes in WHOLES.items():
        for whole in wholes:
            some, all_of = getattr(counts, part), getattr(counts, whole)
            if some is not None and all_of is not None and some > all_of:
                raise ImpossibleCounts(f"{part} is more than {whole}", field=part, whole=whole)


def format_inequalities(judged: Iterable[Judged]) -> str:
    """Format inequalities with their values: `2p > n: 374 > 280`, `2y > p: 187 = 187`."""
    return " and ".join(f"{each.inequality}: {_format_sides(each.left, each.right)}" for each in judged)


def _format_sides(left: int, right: int) -> str:
    if right == 0:
        return f"{left} of 0"
    relation = ">" if left > right else "<" if left < right else "="
    return f"{left} {relation} {right}"


def _evaluate_all(inequalities: Iterable[Inequality], counts: Counts) -> tuple[Judged, ...]:
    return tuple(_evaluate(each, counts) for each in inequalities)


def _evaluate(inequality: Inequality, counts: Counts) -> Judged:
    left, right = _evaluate_term(inequality.left, counts), _evaluate_term(inequality.right, counts)
    return Judged(
        inequality=f"{_format_term(inequality.left)} {inequality.op} {_format_term(inequality.right)}",
        left=left,
        right=right,
        # An inequality never holds against a total of 0, so an empty roll decides nothing.
        holds=right > 0 and _COMPARE[inequality.op](left, right),
    )


def _format_term(term: Term) -> str:
    return term.name if term.times == 1 else f"{term.times}{term.name}"


def _evaluate_term(term: Term, counts: Counts) -> int:
    value: int | None = getattr(counts, term.name)
    if value is None:
        raise MissingCount(f"the rule compares {term.name}", field=term.name)
    return term.times * value


def evaluate_counts(rule: DecisionRule, counts: Counts) -> Verdict:
    """Evaluate the given counts under a rule.

    The counts can answer two questions: whether enough people have asked for a meeting or vote to be held
    (`demand`), and what the result is (`outcome`). Each question is evaluated only if counts for it are
    given. Without a count of yes votes, the outcome says only whether the quorum is met.

    Raises: UnusedCount, MissingCount, ImpossibleCounts.
    """
    named = msgspec.to_builtins(counts).keys()
    demand, outcome = _list_count_names(rule.demand), _list_count_names((*rule.valid_if, *rule.passes_if))
    for name in sorted(named - demand - outcome):
        raise UnusedCount(f"the rule does not compare {name}", field=name)
    asking, deciding = named & (demand - outcome), named & (outcome - demand)
    if not asking and not deciding:
        missing = min((outcome | demand) - named)
        raise MissingCount(f"the rule compares {missing}", field=missing)
    counted = named & (_list_count_names(rule.passes_if) - _list_count_names(rule.valid_if))
    judge = decide if counted else decide_quorum
    return Verdict(
        rule=rule.code,
        demand=check_demand(rule, counts) if asking else None,
        outcome=judge(rule, counts) if deciding else None,
    )


def _list_count_names(inequalities: Iterable[Inequality]) -> set[str]:
    """Return the names of the counts that these inequalities use."""
    return {side.name for each in inequalities for side in (each.left, each.right)}
