"""What the suggestions learn from, and the process that trains them."""

import subprocess
import sys
import time
from uuid import uuid4

import pytest

from chassis.jobs import child_process
from contracts.intake.commands.corrections import CorrectCategory
from contracts.intake.commands.hotline import AddHistory, RemoveHistory
from contracts.intake.views.hotline import HistoricalCase
from services.intake.suggestion import suggesting
from services.intake.triage import examples
from services.intake.triage.learning import build_training_job
from services.intake.triage.training_program import learn_all
from tests.integration.intake.district import DISPATCHER, WORKER
from tests.integration.intake.hotline.test_hotline import OPERATOR
from tests.integration.intake.triage.test_triage_desk import (
    UNUSUAL,
    classify,
    first_suggestion,
    report,
    triage,
)
from tests.support.learning import calls


@pytest.fixture(autouse=True)
def _looks_each_time(monkeypatch):
    monkeypatch.setattr(suggesting, "READ_AGAIN_S", 0.0)


def learned(intake):
    with intake.database.reading() as connection:
        return [
            code
            for _, code in examples.load_category_examples(connection, examples.load_labels(connection)[1])
        ]


def run_trainer(intake):
    """Return whether there was anything to learn."""
    trainer, until = build_training_job(), time.monotonic() + 300
    trainer.tick(intake.database)
    has_started = trainer.is_running
    while trainer.is_running and time.monotonic() < until:
        time.sleep(0.1)
        trainer.tick(intake.database)
    return has_started


def test_a_process_of_its_own_learns_what_dispatchers_decide_and_only_when_it_is_new(intake):
    decided, _ = report(intake, text=UNUSUAL), report(intake, text=UNUSUAL)
    assert not run_trainer(intake)
    classify(intake, decided, "0301")
    assert first_suggestion(intake) != "0301"
    assert (run_trainer(intake), run_trainer(intake)) == (True, False)
    assert first_suggestion(intake) == "0301"


def test_a_training_that_takes_too_long_is_ended(intake, monkeypatch):
    monkeypatch.setattr(child_process, "MAX_RUN_S", 0.0)
    classify(intake, report(intake), "0202")
    assert run_trainer(intake)
    assert intake.rows("SELECT marker FROM suggestion_model") == []


def test_the_service_does_not_load_the_library_that_trains():
    program = "import sys, services.intake.service; sys.exit('sklearn' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", program], check=False).returncode == 0


def test_a_category_named_by_staff_is_learned_and_one_named_by_a_resident_is_not(intake):
    report(intake, category="0101")
    report(intake, WORKER, category="0202")
    assert learned(intake) == ["0202"]


def test_a_corrected_category_replaces_the_wrong_one(intake):
    case_id = report(intake)
    classify(intake, case_id, "0301")
    correction = CorrectCategory(
        command_id=uuid4(), case_id=case_id, category="0202", reason="是路灯，不是屋顶漏水。"
    )
    intake.ask((correction, DISPATCHER))
    assert learned(intake) == ["0202"]


def test_departments_are_learned_from_history_and_forgotten_with_it(intake):
    past = (HistoricalCase(number=text, text=text, lead=lead) for text, lead in calls(300))
    added = AddHistory(command_id=uuid4(), import_id=uuid4(), cases=tuple(past))
    intake.ask((added, OPERATOR))
    report(intake, text="仓库的屋顶漏雨")
    learn_all(intake.database)
    assert triage(intake)[0].departments[0] == "ZJJ"
    sure = suggesting.get_suggester(intake.database).find_sure_department
    assert [sure(each, precision_percent=97) for each in ("屋顶漏雨", UNUSUAL)] == ["ZJJ", None]
    intake.ask((RemoveHistory(command_id=uuid4(), import_id=added.import_id), OPERATOR))
    learn_all(intake.database)
    assert triage(intake)[0].departments == ()
