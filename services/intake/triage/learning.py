"""Starts a training when there is something new to learn."""

from chassis.data.engine import Database
from services.intake.background import BackgroundJob
from services.intake.suggestion import repository
from services.intake.triage import examples


def training_job() -> BackgroundJob:
    """Return a job that keeps the suggestions trained."""
    return BackgroundJob("services.intake.triage.training_program", _is_outdated)


def _is_outdated(database: Database) -> bool:
    with database.reading() as connection:
        return examples.marker(connection) not in (None, repository.stored_marker(connection))
