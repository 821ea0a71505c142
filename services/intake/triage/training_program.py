"""The short-lived process that trains the suggestions; it reads the database's URL from its input."""

import os
import sys
import threading
import time
from contextlib import closing

from chassis.data.engine import Database
from services.intake.suggestion import repository
from services.intake.suggestion.training import train
from services.intake.triage import examples

_TIMEOUT_S = 120.0


def learn_all(database: Database) -> None:
    """Train on the present examples, and store the models."""
    with database.snapshot() as connection:
        samples = examples.samples(connection)
        marker = examples.marker(connection)
        categories, departments = (
            examples.of_categories(connection, samples),
            examples.of_departments(connection),
        )
    models = train(categories, departments, samples)
    with database.autocommitting() as connection:
        repository.save(connection, models, marker=marker or "")


def _end_with_parent() -> None:
    """Wait for the input to close, as it does however the service ends."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def main() -> None:
    """Train once, and print the seconds of CPU that it took, or the kind of error."""
    # A message could quote a report.
    sys.excepthook = lambda kind, *_: sys.stdout.write(kind.__name__)
    url = sys.stdin.readline().strip()
    threading.Thread(target=_end_with_parent, daemon=True).start()
    with closing(Database(url, pool_size=1, timeout_s=_TIMEOUT_S)) as database:
        learn_all(database)
    sys.stdout.write(str(time.process_time()))


if __name__ == "__main__":
    main()
