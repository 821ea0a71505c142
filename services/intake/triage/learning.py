"""Starts a training when there is something new to learn."""

from chassis.data.engine import Database
from chassis.jobs.child_process import ChildProcess
from services.intake.suggestion import repository
from services.intake.triage import examples


def build_training_job() -> ChildProcess:
    """Return a job that keeps the suggestions trained."""
    return ChildProcess("services.intake.triage.training_program", _is_outdated)


def _is_outdated(database: Database) -> bool:
    with database.reading() as connection:
        return examples.compute_marker(connection) not in (None, repository.load_stored_marker(connection))
