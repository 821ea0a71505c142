"""The short-lived process that groups cases into recurring problems."""

from chassis.data.engine import Database
from chassis.jobs.child_process import run_program
from services.intake.recurring import repository
from services.intake.recurring.grouping import Report, regroup


def group_all(database: Database) -> None:
    """Group the present cases, and store the problems."""
    with database.snapshot() as connection:
        marker = repository.compute_marker(connection)
        reports = [Report._make(row) for row in repository.load_reports(connection)]
        earlier = repository.Problems.read(connection, "", {})
    found = regroup(reports, earlier)
    with database.engine.begin() as connection:
        repository.save(connection, found, earlier=earlier, of=marker)


if __name__ == "__main__":
    run_program(group_all)
