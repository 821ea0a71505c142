"""Determines the run-off after an election."""

from collections.abc import Mapping
from typing import Any

Object = dict[str, Any]


def run_off(rule: str, result: Mapping[str, Any], ballots: Mapping[str, int]) -> Object | None:
    """Return rule, candidates and seats of the run-off after an election, or None.

    `result` has `valid`, `elected`, `tied` and `vacant`; `ballots` counts those for each candidate.
    """
    seats = result["vacant"]
    if not (result["valid"] and seats):
        return None
    standing = list(result["tied"]) or _top_candidates(ballots, without=result["elected"], more_than=seats)
    kind, _, way = rule.partition(".")[2].partition(".")
    again = "run_off" if kind == "election" else kind
    code = ".".join(part for part in (rule.partition(".")[0], again, way) if part)
    return {"rule": code, "candidates": standing, "seats": seats} if standing else None


def _top_candidates(ballots: Mapping[str, int], *, without: list[str], more_than: int) -> list[str]:
    """Return the leading candidates, including ties, until there are more of them than seats."""
    left = {code: number for code, number in ballots.items() if code not in without and number > 0}
    taken: list[str] = []
    while left and len(taken) <= more_than:
        most = max(left.values())
        rank = sorted(code for code, number in left.items() if number == most)
        taken += rank
        left = {code: number for code, number in left.items() if code not in rank}
    return taken
