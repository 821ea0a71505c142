"""Cases from report 上报 to archive 归档."""

from chassis.data.engine import Database
from chassis.features import NO_DEADLINE, ONLY_IDS, Every, Feature, Matter, WhenDue, erased, impersonal, kept
from contracts.changes import BOUNDARY_CHANGES, DEATHS, LOCAL_MOVES, Change
from services.blackout import TextTable
from services.intake import metrics
from services.intake.case import timers
from services.intake.case.handlers.loop import COMMANDS, EVENTS
from services.intake.case.hooks import AFTER_SAVE
from services.intake.case.queries import case_lists, own_reports, todos, workload
from services.intake.case.queries.cases import QUERIES
from services.intake.case.store import later_marks
from services.intake.hooks import CASE_TEXTS

OPEN_CASES = metrics.OpenCases()
MATTERS = (
    Matter(
        name="report",
        owner="the staff of its place, and its lead department",
        follows=BOUNDARY_CHANGES,
        stays=(*DEATHS, *LOCAL_MOVES, Change.MOVE_AWAY, Change.DELETION, Change.STAFF_DEPARTURE),
        note=(
            "A report belongs to its place, and goes with its building; so does the danger of a missed "
            "check-in. It never waits for a reporter who has died, left, been deleted or left a post: an "
            "open question goes back to the dispatcher, and the return visit can be closed without a call. "
            "Only the guidance centre learns this of a confidential reporter."
        ),
    ),
)


def _show_open_cases(database: Database) -> None:
    """Refresh the gauge of open cases."""
    OPEN_CASES.show(case_lists.count_open_by_state(database))


CASES = Feature(
    commands=COMMANDS,
    queries=(*QUERIES, *case_lists.QUERIES, *workload.QUERIES, *own_reports.QUERIES, *later_marks.QUERIES),
    events=EVENTS,
    timers=(
        WhenDue("archive_rested", timers.archive_all_due, wakes_at=NO_DEADLINE),
        Every("sum_up_week", workload.publish_weekly_summary, seconds=600.0),
        Every("release_merged", timers.release_merged, seconds=600.0, eager=True, exclusive=True),
        Every(
            "follow_vacancies",
            timers.follow_vacancies,
            seconds=15.0,
            eager=True,
            exclusive=True,
            wakes_at=NO_DEADLINE,
        ),
        Every("complete_waits", timers.complete_waits, seconds=86_400.0, eager=True, first_only=True),
        Every("show_open_cases", _show_open_cases, seconds=5.0, first_only=True, wakes_at=NO_DEADLINE),
    ),
    tables=(
        erased("cases", "case_timeline", "case_words"),
        kept("case_supporter", why=ONLY_IDS),
        impersonal("case_number", "case_salt", "case_seal", "case_wait", "summed_week", "used_photo"),
        impersonal("later_mark"),
    ),
    hooks=(
        AFTER_SAVE.attach(later_marks.note_change),
        CASE_TEXTS.attach(
            TextTable(
                "cases",
                "case_id",
                ("text", "address", "question", "answer", "additions", "redaction", "documents"),
            ),
            TextTable("case_timeline", "position", ("detail",)),
        ),
    ),
    matters=MATTERS,
    todos=todos.TODOS,
)
