"""Dangers and split reports that release 0.2.0 has stored are brought under today's rules."""

from importlib import import_module
from uuid import uuid4

import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations

from contracts.intake.commands.cases import SplitCase
from services.intake.case.search.terms import CONFIDENTIAL
from tests.integration.intake.district import DISPATCHER, receipt, reported
from tests.integration.intake.running import Intake


def stored_by_the_release_then_migrated(intake: Intake, statement: str, migration: str) -> None:
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text(statement))
    with intake.database.engine.connect() as connection:
        context = MigrationContext.configure(connection)
        with Operations.context(context), context.begin_transaction():
            import_module(f"services.intake.migrations.versions.{migration}").upgrade()


def test_a_danger_that_waits_comes_to_the_dispatchers_list_and_wakes_nobody(intake: Intake) -> None:
    reported(intake, danger=True), reported(intake, danger=True, category="0401"), reported(intake)
    forget = "UPDATE cases SET danger_status = NULL, danger_due_at = NULL"
    stored_by_the_release_then_migrated(intake, forget, "0024_danger_status")
    found = intake.rows("SELECT danger_status, danger_due_at FROM cases ORDER BY number")
    assert found == [("alerted", None), (None, None), (None, None)]


def test_what_was_split_from_a_report_of_wrongdoing_becomes_confidential(intake: Intake) -> None:
    first, _ = reported(intake, category=None), reported(intake, category=None)
    split = SplitCase(command_id=uuid4(), case_id=first.case_id, second_id=uuid4(), text="举报收受好处")
    receipt(*intake.ask((split, DISPATCHER)))
    classify = "UPDATE cases SET category = '0702' WHERE text = '举报收受好处'"
    stored_by_the_release_then_migrated(intake, classify, "0026_split_from_wrongdoing")
    marked = "SELECT confidential_by, :tag = ANY(keys) FROM cases JOIN case_words USING (case_id)"
    assert intake.rows(f"{marked} ORDER BY cases.number", tag=CONFIDENTIAL)[:2] == [
        ("dispatcher", True),
        (None, False),
    ]
