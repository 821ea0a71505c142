"""A case follows the traits that its category had, whatever the code is or becomes."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import NotFound
from contracts.categories import Flag, Purpose, Traits
from contracts.dispatch.events import WorkOrderOffered, WorkOrderRecalled
from contracts.intake.commands.cases import ClassifyCase
from contracts.intake.commands.corrections import AddText, CorrectCategory
from contracts.intake.queries import GetCase, ListCases, ListPublishedCases
from contracts.intake.views.cases import CaseReceipt, CaseView
from contracts.procedures import Procedure
from services.intake.case.queries.case_lists import list_cases
from services.intake.case.queries.cases import get_case
from services.intake.publication.queries import list_published_cases
from tests.integration.intake.district import (
    DISPATCHER,
    WORKER,
    an_order,
    archived,
    categories,
    receipt,
    reported,
)
from tests.integration.intake.figures.test_figures import assert_verified, found, published
from tests.integration.intake.running import Intake

BICYCLES, DISPUTE, COMPLAINT, POLICE_COMPLAINT = "0702", "737", "K-1", "K-2"
OWN = {
    BICYCLES: (("T", "T-1"), Traits()),
    "0601": (("T", "T-2"), Traits()),
    DISPUTE: (("J",), Traits(procedure=Procedure.DISPUTE, flags=(Flag.COUNTED_AS_DISPUTE,))),
    COMPLAINT: (("K",), Traits(procedure=Procedure.COMPLAINT, purposes=(Purpose.STAFF_COMPLAINT,))),
    POLICE_COMPLAINT: (("K",), Traits(procedure=Procedure.COMPLAINT)),
}


def define(intake: Intake, code: str, groups: tuple[str, ...], traits: Traits, **fields: Any) -> None:
    _, lamp = next(categories())
    event = msgspec.structs.replace(
        lamp, code=code, parent=groups[-1], groups=groups, traits=traits, **fields
    )
    intake.tell("registry", (f"category:{code}", event))


@pytest.fixture(autouse=True)
def own_categories(intake: Intake) -> None:
    for code, (groups, traits) in OWN.items():
        define(intake, code, groups, traits)


def view(intake: Intake, case: CaseReceipt, reader: Principal = DISPATCHER) -> CaseView:
    return get_case(intake.database, reader, GetCase(case_id=case.case_id))


def listed(intake: Intake, reader: Principal = DISPATCHER, **filters: Any) -> set[str]:
    return {each.number for each in list_cases(intake.database, reader, ListCases(**filters)).items}


def classify(intake: Intake, case: CaseReceipt, category: str) -> None:
    command = ClassifyCase(command_id=uuid4(), case_id=case.case_id, category=category, lead="ZJJ")
    receipt(intake.ask((command, DISPATCHER))[0])


def test_the_procedure_follows_from_the_traits_and_not_from_the_code(intake: Intake) -> None:
    cases = {code: reported(intake, category=code) for code in OWN}
    for code, case in cases.items():
        shown, (_, traits) = view(intake, case), OWN[code]
        assert (shown.traits, shown.restriction.procedure) == (traits, traits.procedure)
        assert shown.confidential == (traits.procedure is Procedure.COMPLAINT)
    rows = list_cases(intake.database, DISPATCHER, ListCases()).items
    assert {each.category: each.traits for each in rows} == {code: each for code, (_, each) in OWN.items()}
    assert listed(intake, WORKER, q="路灯") == {cases[BICYCLES].number, cases["0601"].number}


@pytest.mark.parametrize(
    ("named", "given"), [(None, COMPLAINT), (BICYCLES, COMPLAINT), (POLICE_COMPLAINT, POLICE_COMPLAINT)]
)
def test_a_declared_complaint_gets_the_default_category_unless_it_names_another_of_complaints(
    intake: Intake, named: str | None, given: str
) -> None:
    assert view(intake, reported(intake, category=named, complaint=True)).category == given


def test_a_danger_that_names_a_retired_category_of_complaints_is_confidential(intake: Intake) -> None:
    yesterday = to_local_day(datetime.now(UTC)) - timedelta(days=1)
    define(intake, POLICE_COMPLAINT, *OWN[POLICE_COMPLAINT], valid_to=yesterday)
    assert reported(intake, category=POLICE_COMPLAINT, danger=True).confidential is True


def test_redefining_a_category_never_opens_an_old_complaint(intake: Intake) -> None:
    old = reported(intake, category="0202")
    correction = CorrectCategory(
        command_id=uuid4(), case_id=old.case_id, category=POLICE_COMPLAINT, lead="ZJJ", reason="是投诉。"
    )
    receipt(intake.ask((correction, DISPATCHER))[0])
    define(intake, POLICE_COMPLAINT, ("K",), Traits(meaning=2))
    addition = AddText(command_id=uuid4(), case_id=old.case_id, text="还没有人来。")
    receipt(intake.ask((addition, DISPATCHER))[0])
    new = reported(intake, category=POLICE_COMPLAINT)
    assert view(intake, old).restriction.is_complaint
    assert listed(intake, WORKER) == {new.number}
    with pytest.raises(NotFound):
        view(intake, old, WORKER)


@pytest.mark.parametrize("words", [{}, {"q": "路灯"}, {"q": "路灯", "related": True}])
def test_a_list_is_filtered_by_a_group_of_any_level(intake: Intake, words: dict[str, Any]) -> None:
    bicycle, bus, _ = (reported(intake, category=code).number for code in (BICYCLES, "0601", DISPUTE))
    assert listed(intake, category="T", **words) == {bicycle, bus}
    assert listed(intake, category="T-2", **words) == listed(intake, category="0601", **words) == {bus}


def test_open311_lists_a_new_category_only_once_it_is_on_the_public_list(intake: Intake) -> None:
    define(intake, BICYCLES, ("T",), Traits(flags=(Flag.PUBLISHABLE,)))
    lamp, bicycle = reported(intake), reported(intake, category=BICYCLES)

    def public() -> set[str]:
        return {each.number for each in list_published_cases(intake.database, ListPublishedCases()).items}

    assert public() == {lamp.number}
    with intake.database.engine.begin() as connection:
        connection.execute(
            sa.text("INSERT INTO public_categories VALUES (2, :codes, now(), gen_random_uuid(), :meanings)"),
            {"codes": json.dumps([BICYCLES]), "meanings": json.dumps({BICYCLES: 1})},
        )
    assert public() == {bicycle.number}


def test_the_verifier_accepts_the_publication_of_a_district_with_its_own_codes(
    intake: Intake, tmp_path: Path
) -> None:
    archived(intake)
    bicycle = reported(intake, by=WORKER, category=BICYCLES)
    past = datetime.now(UTC) - timedelta(hours=1)
    intake.tell("dispatch", an_order(WorkOrderOffered, bicycle, uuid4(), due_at=past))
    reported(intake, category=DISPUTE)
    reported(intake, category="0601")
    # One code is counted in two ways within the period.
    define(intake, "0601", ("J",), msgspec.structs.replace(OWN[DISPUTE][1], meaning=2))
    reported(intake, category="0601")
    figures = found(intake)
    assert [figures["*", each][1] for each in ("reporting", "disputes", "petitions")] == [3, 2, 0]

    assert_verified(folder := published(intake, tmp_path))
    lines = map(json.loads, (folder / "figures.jsonl").read_text().splitlines())
    groups = {each["group"] for each in lines if each["scope"] == "category"}
    assert groups == {"0202", BICYCLES, DISPUTE, "0601"}
    known = [json.loads(each) for each in (folder / "categories.jsonl").read_text().splitlines()]
    assert {"code": BICYCLES, "kind": "C", "group": "T"} in known


def test_nothing_public_tells_which_department_a_complaint_is_about(intake: Intake, tmp_path: Path) -> None:
    archived(intake)
    case, order = reported(intake, category=POLICE_COMPLAINT), uuid4()
    classify(intake, case, POLICE_COMPLAINT)
    intake.tell(
        "dispatch",
        an_order(
            WorkOrderOffered, case, order, department="ZJJ", due_at=datetime.now(UTC) - timedelta(hours=1)
        ),
        an_order(WorkOrderRecalled, case, order, department="ZJJ"),
    )
    assert {group for group, _ in found(intake, "category")} == {"0202", COMPLAINT}
    assert {group for group, _ in found(intake, "department")} == {"CGJ"}
    assert_verified(folder := published(intake, tmp_path))
    for name in ("events.jsonl", "figures.jsonl"):
        assert POLICE_COMPLAINT not in (text := (folder / name).read_text())
        assert "ZJJ" not in text
