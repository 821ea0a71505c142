"""Starts a training when there is something new to learn."""

from chassis.data.engine import Database
from chassis.jobs.child_process import ChildProcess
from services.intake.suggestion import repository
from services.intake.triage import examples


def training_job() -> ChildProcess:
    """Return a job that keeps the suggestions trained."""
    return ChildProcess("services.intake.triage.training_program", _is_outdated)


def _is_outdated(database: Database) -> bool:
    with database.reading() as connection:
        return examples.marker(connection) not in (None, repository.stored_marker(connection))
