"""Checks each case's timeline against a second copy of the life-cycle table.

The copy is written from the domain rules; nothing is imported from the system that is checked.
"""

from collections.abc import Iterator
from itertools import pairwise

from tools.fault.checks.recorded_run import RecordedRun
from tools.fault.checks.violations import Kind, Violation
from tools.fault.final_state import FinalCase, Line

TERMINAL = frozenset({"archived", "merged", "refused", "cancelled"})

# The steps that change a case's state; the empty state is the one before the report.
_MOVING_STEPS = {
    "": {
        "report": "reported",
        "settle_on_spot": "closed",
        "resolution.certified": "reported",
    },
    "reported": {
        "withdraw": "cancelled",
        "ask_reporter": "awaiting_reporter",
        "answer_question": "reported",
        "merge": "merged",
        "split": "reported",
        "mediate_at_door": "answered",
        "issue_certificate": "closed",
        "notify_missing": "awaiting_reporter",
        "resume_wait": "awaiting_reporter",
        "discontinue": "cancelled",
        "refuse": "refused",
        "classify": "classified",
    },
    "awaiting_reporter": {
        "complete_papers": "reported",
        "send_papers": "reported",
        "return_to_window": "reported",
        "discontinue": "cancelled",
        "merge": "merged",
        "answer_question": "reported",
        "classify": "classified",
        "withdraw": "cancelled",
        "give_up": "cancelled",
        "resume_triage": "reported",
    },
    "classified": {
        "answer_question": "classified",
        "merge": "merged",
        "split": "classified",
        "withdraw": "cancelled",
        "work_order.corrected": "classified",
        "work_order.offered": "classified",
        "work_order.returned": "classified",
        "work_order.recalled": "classified",
        "work_order.signed": "in_progress",
        "change_handling": "classified",
    },
    "in_progress": {
        "merge": "merged",
        "answer_question": "in_progress",
        "ask_by_department": "in_progress",
        "withdraw": "cancelled",
        "work_order.returned": "classified",
        "work_order.recalled": "classified",
        "work_order.extended": "in_progress",
        "work_order.corrected": "in_progress",
        "work_order.suspended": "suspended",
        "work_order.completed": "answered or checked or closed",
        "change_handling": "in_progress",
    },
    "suspended": {
        "merge": "merged",
        "answer_question": "suspended",
        "ask_by_department": "suspended",
        "withdraw": "cancelled",
        "work_order.resumed": "in_progress",
        "change_handling": "suspended",
    },
    "answered": {
        "pass_check": "checked or closed",
        "change_handling": "checked or closed",
        "fail_check": "classified",
        "correct_result": "answered",
        "reopen": "classified",
    },
    "checked": {
        "correct_result": "checked",
        "change_handling": "answered",
        "record_attempt": "checked",
        "record_satisfied": "closed",
        "record_unreachable": "closed",
        "record_dissatisfied": "classified or awaiting_conference",
        "reopen": "classified",
    },
    "awaiting_conference": {"resolution.adopted": "classified", "resolution.declined": "closed"},
    "closed": {
        "reopen": "classified or awaiting_conference",
        "archive": "archived",
        "correct_rating": "closed",
    },
}
# Others join a case once it is classified, and its category can be corrected.
_JOINED = {
    state: {"support": state, "correct_category": state}
    for state in _MOVING_STEPS
    if state not in ("", "reported", "awaiting_reporter")
}
_OPEN = {
    state: {"correct_place": state} | _JOINED.get(state, {}) for state in _MOVING_STEPS if state != "closed"
}
# A danger is confirmed or dismissed until a department has answered.
_DANGER = {
    state: dict.fromkeys(("confirm_danger", "dismiss_danger"), state)
    for state in ("reported", "awaiting_reporter", "classified", "in_progress", "suspended")
}
_AMENDMENTS = ("add_text", "remove_evidence")
_RESTORATIONS = ("unmerge", "restore")
# The target of each step from each state. A report may be added to and corrected until it is archived.
TRANSITIONS = {
    state: steps
    if not state
    else steps
    | dict.fromkeys(("add_evidence", *_AMENDMENTS), state)
    | _OPEN.get(state, {})
    | _DANGER.get(state, {})
    for state, steps in _MOVING_STEPS.items()
} | {
    "merged": {"unmerge": "reported", **dict.fromkeys(_AMENDMENTS, "merged")},
    "refused": {"restore": "reported", **dict.fromkeys(_AMENDMENTS, "refused")},
    "cancelled": {"restore": "reported", "remove_evidence": "cancelled"},
}
# Reminders and notes are lines of the timeline that change no state.
_REMINDERS = ("remind", "escalate_danger", "take_over_limit", "keep_miss", "ask_outcome", "confirm_outcome")
# Nor does a step that only adds to the record of a procedure.
_RECORDS = ("note_absence", "conclude", "open_mediation", "record_mediation_meeting")
# These steps begin a new cycle; a case goes to the conference in its current one.
_NEW_CYCLE = frozenset({"fail_check", "record_dissatisfied", "reopen", "resolution.adopted"})
# These steps happen once for each order; others may be repeated.
_ONCE_PER_ORDER = frozenset(
    f"work_order.{step}" for step in ("offered", "returned", "recalled", "signed", "completed")
)


def check(run: RecordedRun) -> Iterator[Violation]:
    """Yield the violations in the timelines of all cases, whoever reported them."""
    for case in run.state.cases:
        yield from _check_positions(case)
        yield from _check_steps(case)
        yield from _check_outcomes(case)


def _check_positions(case: FinalCase) -> Iterator[Violation]:
    """Yield a violation unless the timeline is numbered from 1 to the case's version, in order of time."""
    positions = [line.position for line in case.life]
    if positions != list(range(1, len(positions) + 1)) or case.version != len(positions):
        found = ", ".join(map(str, positions))
        yield _make_ordering_violation(case, f"is at version {case.version}, and its timeline has {found}")
    for before, after in pairwise(case.life):
        if after.at < before.at:
            yield _make_ordering_violation(case, f"goes back in time at position {after.position}")


def _check_steps(case: FinalCase) -> Iterator[Violation]:
    """Replay a case's timeline, and yield each step that the life cycle does not allow.

    A step that the same order or cycle has had before is doubled if it is not allowed or may happen only
    once. The cycle may rise only where a step begins one, and the timeline must end in the case's state.
    """
    state, cycle, seen = "", 1, set()
    for line in case.life:
        order_or_cycle = line.detail.get("order_id") or line.cycle
        key = (line.step, order_or_cycle)
        step = f"from {state or 'nothing'} by {line.step} to {line.state} at position {line.position}"
        allowed = line.state in _list_allowed_states(state, line)
        if key in seen and (not allowed or line.step in _ONCE_PER_ORDER):
            yield Violation(Kind.DOUBLED, f"case {case.case_id} went a second time {step}")
        elif not allowed:
            yield _make_ordering_violation(case, f"went {step}")
        elif line.cycle != cycle + _begins_cycle(line):
            yield _make_ordering_violation(case, f"went {step}, and from cycle {cycle} to {line.cycle}")
        state, cycle = line.state, line.cycle
        seen.add(key)
    if case.state != state:
        yield _make_ordering_violation(
            case, f"is {case.state}, and its timeline ends with {state or 'nothing'}"
        )


def _list_allowed_states(state: str, line: Line) -> list[str]:
    """Return the states that may follow `state` by a timeline line; `state` is empty before the report.

    A late fact, a reminder or an addition to a procedure's record keeps the state.
    """
    if line.late or (line.step in (*_REMINDERS, *_RECORDS) and state):
        return [state]
    return TRANSITIONS.get(state, {}).get(line.step, "").split(" or ")


def _begins_cycle(line: Line) -> bool:
    return not line.late and line.step in _NEW_CYCLE and line.state == "classified"


def _check_outcomes(case: FinalCase) -> Iterator[Violation]:
    """Yield a violation if a case was ended in two ways, e.g. merged and refused, with no restore between.

    The same ending twice is left to `_check_steps`.
    """
    ends: dict[str, None] = {}
    for line in case.life:
        if line.step in _RESTORATIONS:
            ends.clear()
        elif line.state in TERMINAL and not line.late and line.step not in (*_REMINDERS, *_AMENDMENTS):
            ends[line.step] = None
    if len(ends) > 1:
        yield Violation(Kind.DOUBLED, f"case {case.case_id} has {len(ends)} outcomes: {' and '.join(ends)}")


def _make_ordering_violation(case: FinalCase, what: str) -> Violation:
    return Violation(Kind.DISORDERED, f"case {case.case_id} {what}")
