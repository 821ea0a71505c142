"""The short-lived process that trains the suggestions; it reads the database's URL from its input."""

from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.jobs.child_process import run_program
from services.intake.suggestion import repository
from services.intake.suggestion.training import train
from services.intake.triage import examples


def learn_all(database: Database) -> None:
    """Train on the present examples, and store the models."""
    with database.snapshot() as connection:
        samples, meanings = examples.load_labels(connection)
        marker = examples.compute_marker(connection)
        categories = examples.load_category_examples(connection, meanings)
        departments = examples.load_department_examples(connection)
    models = replace(train(categories, departments, samples), meanings=meanings)
    with database.autocommitting() as connection:
        repository.save(connection, models, marker=marker or "")


if __name__ == "__main__":
    run_program(learn_all)
