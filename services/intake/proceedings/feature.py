"""Applications, mediations and petitions."""

from chassis.data.engine import Database
from chassis.features import NO_DEADLINE, AfterChanges, Feature, WhenDue, impersonal
from services.intake.case import timers as case_timers
from services.intake.case.hooks import AFTER_SAVE, BEFORE_SAVE
from services.intake.proceedings import handlers
from services.intake.proceedings.application import handlers as application_handlers
from services.intake.proceedings.application.approvals import note_approval, publish_approvals
from services.intake.proceedings.common import persons
from services.intake.proceedings.matters import MATTERS
from services.intake.proceedings.mediation import handlers as mediation_handlers
from services.intake.proceedings.mediation.other_parties import inform
from services.intake.proceedings.petition import handlers as petition_handlers
from services.intake.proceedings.petition.reminders import remind_of_notices


def _watch_limits(database: Database) -> None:
    """Send reminders of time limits, and cancel cases whose reporter has not answered in time."""
    case_timers.enforce_all_limits(database)
    remind_of_notices(database)


PROCEEDINGS = Feature(
    commands=(
        *handlers.COMMANDS,
        *application_handlers.COMMANDS,
        *mediation_handlers.COMMANDS,
        *petition_handlers.COMMANDS,
    ),
    queries=(*handlers.QUERIES, *application_handlers.QUERIES, *petition_handlers.QUERIES, *persons.QUERIES),
    timers=(
        WhenDue("watch_limits", _watch_limits, wakes_at=NO_DEADLINE),
        AfterChanges("publish_approvals", publish_approvals, seconds=5.0, eager=True),
    ),
    tables=(impersonal("catalogue_item"), impersonal("approval_feed")),
    hooks=(
        BEFORE_SAVE.attach(lambda step, before, uow: inform(step, before, now=uow.now)),
        AFTER_SAVE.attach(note_approval),
    ),
    matters=MATTERS,
)
