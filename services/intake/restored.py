"""Marks the cases as confidential again whose mark a restore has undone.

Usage: `python -m services.intake.restored FILE`, with the file of period keys. It prints how many cases it
has marked. Running this again changes nothing.
"""

import sys
from collections.abc import Mapping
from pathlib import Path
from uuid import UUID

from chassis import log as logs
from chassis.config import Settings
from chassis.context import Context
from chassis.crypto import period_keys
from chassis.data.engine import Database
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.model.states import By
from services.intake.case.steps.confidentiality import apply_mark
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import load_for_command, save

SOURCE = "intake"
_PATIENCE_S = 600


def repeat_marks(database: Database, marks: Mapping[UUID, str]) -> int:
    """Mark cases as confidential again where a restore has lost the mark; return how many.

    `marks` has the role that marked each case, by case id. A reporter's mark is repeated even if another
    role has marked the restored case.
    """
    with database.reading() as connection:
        found = CaseStore.find(connection, marks.keys())
    undone = [
        case.case_id
        for case in found.values()
        if not case.confidential
        or (marks[case.case_id] == By.REPORTER and case.confidential_by != By.REPORTER)
    ]
    for case_id in undone:
        with database.writing(Context.for_system()) as uow:
            save(apply_mark(load_for_command(uow, case_id), Actor(By(marks[case_id]), uow.now)), uow)
    return len(undone)


def main(path: Path) -> None:
    """Repeat the marks of a key file in the database named in the environment."""
    settings = Settings.from_env()
    logs.configure(settings.log_level, service=SOURCE)
    database = Database(settings.database_url, source=SOURCE, timeout_s=_PATIENCE_S)
    try:
        print(repeat_marks(database, period_keys.read(path).access.marks))  # noqa: T201 - for `./qiaotou restore`
    finally:
        database.close()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
