"""Categories as an import leaves them: without a lead, personal, and beside the gathered built-in ones."""

from typing import Any
from uuid import UUID, uuid4

import pytest
from msgspec.structs import replace

from contracts.categories import OTHER_MATTERS, Flag, Purpose, Traits
from contracts.intake.commands.cases import ClassifyCase
from contracts.intake.queries import ListTriage
from contracts.procedures import GUIDANCE_CENTRE
from services.intake.suggestion import suggesting
from services.intake.triage.desk import list_triage
from tests.integration.intake.district import DISPATCHER, categories, receipt
from tests.integration.intake.running import Intake
from tests.integration.intake.triage.test_triage_desk import first_suggestion, report, triage


@pytest.fixture(autouse=True)
def _looks_each_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(suggesting, "READ_AGAIN_S", 0.0)


def define(intake: Intake, code: str, **fields: Any) -> None:
    _, lamp = next(categories())
    event = replace(lamp, **{"code": code, "groups": ("6",), "traits": Traits(), **fields})
    intake.tell("registry", (f"category:{code}", event))


def classify(intake: Intake, case_id: UUID, lead: str | None = None) -> Any:
    command = ClassifyCase(command_id=uuid4(), case_id=case_id, category="61", lead=lead)
    return intake.ask((command, DISPATCHER))[0]


def read(intake: Intake, column: str, case_id: UUID) -> str | None:
    ((value,),) = intake.rows(f"SELECT {column} FROM cases WHERE case_id = :id", id=case_id)  # noqa: S608 - a column of the test
    return value


def test_a_missing_lead_is_asked_for_once_and_a_residents_choice_always_waits(intake: Intake) -> None:
    define(intake, "61", department=GUIDANCE_CENTRE)
    first = report(intake, category="61")
    assert "no lead yet" in repr(classify(intake, first))
    assert receipt(classify(intake, first, "ZJJ")).state == "classified"

    second = report(intake, category="61", text="河边的护栏断了")
    (waiting,) = triage(intake)
    assert (waiting.case_id, waiting.suggestions[0].lead) == (second, "ZJJ")
    assert list_triage(intake.database, DISPATCHER, ListTriage()).learned_leads == {"61": "ZJJ"}
    classify(intake, second)
    assert read(intake, "lead", second) == "ZJJ"

    define(intake, "61", department=GUIDANCE_CENTRE, traits=Traits(meaning=2))
    assert list_triage(intake.database, DISPATCHER, ListTriage()).learned_leads == {}


def test_a_case_of_a_personal_category_is_read_only_at_the_window(intake: Intake) -> None:
    define(intake, "61", traits=Traits(flags=(Flag.PERSONAL,)))
    case_id = report(intake)
    classify(intake, case_id)
    assert read(intake, "audience", case_id) == "window"


def test_beside_a_whole_list_a_built_in_rescue_is_suggested_but_no_built_in_repair(intake: Intake) -> None:
    rest = (OTHER_MATTERS, "02")
    define(intake, "0202", groups=rest, traits=Traits(resembles="0202"))
    define(intake, "0402", groups=rest, traits=Traits(resembles="0402", purposes=(Purpose.GAS_LEAK,)))
    define(intake, "61", name_zh="城市照明")
    report(intake, text="路灯不亮，没有照明")
    assert first_suggestion(intake) == "61"
    report(intake, text="燃气泄漏")
    assert triage(intake)[0].suggestions[0].category == "0402"
