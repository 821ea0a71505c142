"""The joint conference and its resolutions."""

from chassis.data.engine import Database
from chassis.features import NAMES_STAFF, NO_DEADLINE, Every, Feature, NoOpenMatters, impersonal, kept
from services.governance import metrics
from services.governance.meeting import handlers, queries


def _count_open(database: Database) -> None:
    """Refresh the gauge of agenda items without a resolution."""
    metrics.show_open(queries.count_open(database))


MEETINGS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    timers=(Every("count_open", _count_open, seconds=5.0, first_only=True, wakes_at=NO_DEADLINE),),
    tables=(
        kept(
            "agenda_timeline",
            "certification",
            "conference_attendance",
            "meeting",
            "resolution",
            why=NAMES_STAFF,
        ),
        impersonal("agenda_item"),
    ),
    matters=NoOpenMatters(
        "The conference deals with cases, departments and committees. It names staff only in the record of "
        "what they did."
    ),
)
