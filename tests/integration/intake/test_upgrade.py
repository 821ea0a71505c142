"""What earlier releases have stored is brought under today's rules."""

from importlib import import_module
from uuid import uuid4

import pytest
import sqlalchemy as sa
from alembic.migration import MigrationContext
from alembic.operations import Operations

from contracts.intake.commands.cases import SplitCase
from contracts.intake.commands.hotline import AddHistory, RecordQuestion
from contracts.intake.hotline_queries import FindHistory, FindQuestions
from contracts.intake.queries import ListCases
from contracts.intake.views.hotline import HistoricalCase
from services.intake.case.queries.case_lists import list_cases
from services.intake.hotline.history import search_history
from services.intake.hotline.questions import find_questions
from services.intake.search import terms
from services.intake.search.terms import CONFIDENTIAL
from tests.integration.intake.district import CLERK, DISPATCHER, receipt, reported, somebody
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
    classify = """
    UPDATE cases SET category = '0702', stated_traits = '{"procedure": "complaint"}'
    WHERE text = '举报收受好处'
    """
    stored_by_the_release_then_migrated(intake, classify, "0026_split_from_wrongdoing")
    marked = "SELECT confidential_by, :tag = ANY(keys) FROM cases JOIN case_words USING (case_id)"
    assert intake.rows(f"{marked} ORDER BY cases.number", tag=CONFIDENTIAL)[:2] == [
        ("dispatcher", True),
        (None, False),
    ]


def test_what_was_indexed_in_traditional_characters_is_found_in_either_script(
    intake: Intake, monkeypatch: pytest.MonkeyPatch
) -> None:
    text, address = "樓道的燈壞了", "東風橋"
    past = HistoricalCase(number="LS001", text=text, address=address, category="道路照明")
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(terms, "fold_text", str.lower)
        reported(intake, text=text, address=address)
        intake.ask(
            (RecordQuestion(command_id=uuid4(), question_id=uuid4(), text=text, answer=address), CLERK)
        )
        intake.ask((AddHistory(command_id=uuid4(), import_id=uuid4(), cases=(past,)), somebody("operator")))

    def count(q: str) -> list[int]:
        return [
            len(list_cases(intake.database, DISPATCHER, ListCases(q=q)).items),
            len(find_questions(intake.database, CLERK, FindQuestions(q=q)).items),
            len(search_history(intake.database, DISPATCHER, FindHistory(q=q)).items),
        ]

    assert count(text) == [0, 0, 0]
    for _ in range(2):
        stored_by_the_release_then_migrated(intake, "SELECT", "0081_simplified_search_keys")
        assert [count(q) for q in (text, "楼道的灯", "东风桥")] == [[1, 1, 1]] * 3
    assert intake.rows("SELECT text, address FROM cases") == [(text, address)]
