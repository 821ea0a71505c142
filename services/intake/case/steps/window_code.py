"""Limits what a session that signed in with a window code may do to a case, and flags its steps. Pure."""

from msgspec.structs import replace

from chassis.lifecycle import Trigger
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.intake.commands.danger import StateDanger
from contracts.intake.views.cases import CaseView
from services.intake.case.lifecycle.advancing import Entry
from services.intake.case.model.states import Step

MARK = "window_code"
_ON_ANY_CASE = frozenset({Step.SUPPORT, Step.URGE, Step.STATE_DANGER})


def flag_window_code(entry: Entry, principal: Principal | None) -> Entry:
    """Flag a timeline entry if its step was taken with a window code."""
    if principal is None or principal.window_reports is None or entry.kind is not Trigger.COMMAND:
        return entry
    return replace(entry, detail=entry.detail | {MARK: "true"})


def remove_flag(entry: Entry) -> Entry:
    """Remove the window-code flag from an entry.

    In an anonymous case, the flag would reveal the reporter to the clerk who gave out the code.
    """
    return replace(entry, detail={name: value for name, value in entry.detail.items() if name != MARK})


def filter_actions(view: CaseView, principal: Principal) -> CaseView:
    """Return a view without the steps that the gateway refuses to the caller's session."""
    if principal.may_alter(view.case_id):
        return view
    return replace(view, actions=tuple(each for each in view.actions if each.step in _ON_ANY_CASE))


def check_statement(statement: StateDanger, principal: Principal) -> None:
    """Check that a session with a window code does not deny the danger of an earlier report.

    Raises: Forbidden.
    """
    if not (statement.in_danger or principal.may_alter(statement.case_id)):
        raise Forbidden(
            "a window code cannot change an earlier report; make a new report, or sign in by phone"
        )
