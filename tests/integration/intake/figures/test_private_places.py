"""Nothing public says where a private matter is."""

import json
from datetime import UTC, datetime
from operator import itemgetter
from pathlib import Path
from runpy import run_path
from uuid import uuid4

import pytest
import sqlalchemy as sa
from qiaotou_verifier.check import verify

from contracts.dispatch.events import WorkOrderOffered
from contracts.intake.commands.cases import ClassifyCase, MergeCase
from contracts.intake.queries import GetCase, ListFigureRows, ListPublicMatters, ListPublishedCases
from contracts.vocabulary import Kind
from services.intake import migrations
from services.intake.case.queries.cases import get_case
from services.intake.case.steps.publicity import is_public
from services.intake.case.store.repository import CaseStore
from services.intake.figures.rows import list_figure_rows
from services.intake.nearby.queries import list_matters
from services.intake.publication.queries import list_published_cases
from services.intake.reference.public_categories import load_public_meanings
from tests.integration.intake.district import (
    DISPATCHER,
    NEIGHBOUR,
    RESIDENT,
    WORKER,
    an_order,
    categories,
    receipt,
    reported,
)
from tests.integration.intake.figures.test_figures import PERIOD, archived, assert_verified, found, published
from tests.integration.intake.running import Intake
from tests.support.categories import WRONGDOING
from tests.support.traits import redefine
from tests.unit.clients.verifier.publisher import lines_of, write_lines

DISPUTE, ALLOWANCE, UNLISTED = "0601", "0804", "0502"


@pytest.fixture
def private(intake: Intake) -> tuple[str, ...]:
    """Give the numbers of six cases without a public place, beside one archived repair."""
    _, lamp = next(categories())
    for code, kind in ((DISPUTE, Kind.DISPUTE), (ALLOWANCE, Kind.SERVICE), (WRONGDOING, Kind.SERVICE)):
        intake.tell("registry", (f"category:{code}", redefine(lamp, code=code, parent=code[:2], kind=kind)))
    intake.tell("registry", (f"category:{UNLISTED}", redefine(lamp, code=UNLISTED, parent="05")))
    archived(intake)
    complaint, overdue = (
        reported(intake, category=WRONGDOING),
        reported(intake, by=WORKER, category=ALLOWANCE),
    )
    classification = ClassifyCase(
        command_id=uuid4(), case_id=complaint.case_id, category=WRONGDOING, lead="ZJJ"
    )
    receipt(intake.ask((classification, DISPATCHER))[0])
    intake.tell("dispatch", an_order(WorkOrderOffered, overdue, uuid4(), due_at=datetime.now(UTC)))
    others = (
        reported(intake, confidential=True),
        reported(intake, category=DISPUTE),
        reported(intake, category=None),
        reported(intake, category=UNLISTED),
    )
    return tuple(each.number for each in (complaint, overdue, *others))


@pytest.mark.usefixtures("private")
def test_complaints_and_confidential_reports_count_for_no_place(intake: Intake) -> None:
    names = ("petitions", "reporting", "disputes")
    assert [found(intake)["*", each][1] for each in names] == [1, 5, 1]
    for scope, group in (("community", "c01"), ("grid", "c01-g01")):
        figures = found(intake, scope)
        assert [figures[group, each][1] for each in names] == [0, 4, 1]
        assert ("-", "petitions") not in figures
    assert ("ZJJ", "petitions") not in found(intake, "department")
    rows = list_figure_rows(intake.database, ListFigureRows(**PERIOD._asdict())).rows
    assert sorted(each[1] for each in rows) == [""] * 6 + ["c01"]


def test_open311_and_the_neighbours_know_only_the_cases_that_the_rule_makes_public(
    intake: Intake, private: tuple[str, ...]
) -> None:
    (listed,) = list_published_cases(intake.database, ListPublishedCases()).items
    assert (listed.category, listed.grid) == ("0202", "c01-g01")
    assert list_published_cases(intake.database, ListPublishedCases(numbers=private)).items == ()
    with intake.database.reading() as connection:
        cases, meanings = CaseStore.read(connection, "", {}), load_public_meanings(connection)
    assert [each.number for each in cases if is_public(each, meanings)] == [listed.number]
    assert len(list_matters(intake.database, ListPublicMatters()).items) == 1


def test_a_publication_without_private_places_still_gives_the_figures(
    intake: Intake, private: tuple[str, ...], tmp_path: Path
) -> None:
    assert_verified(folder := published(intake, tmp_path))
    lines = [
        each
        for each in (folder / "events.jsonl").read_text().splitlines()
        if json.loads(each)["number"] in private
    ]
    assert lines
    assert not [each for each in lines if '"c01"' in each or "c01-g" in each or "ZJJ" in each]
    report = verify(folder)
    groups = report.communities | {"*": report.totals}
    recomputed = {(group, name): ratio for group, each in groups.items() for name, ratio in each.items()}
    assert recomputed == found(intake, "community") | found(intake)

    figures = lines_of(folder / "figures.jsonl")
    assert "c01-g01" not in {each["group"] for each in figures}
    (disputes,) = (
        each
        for each in figures
        if itemgetter("scope", "group", "figure")(each) == ("community", "c01", "disputes")
    )
    disputes.update(numerator=1, value="1.000000")
    write_lines(folder / "figures.jsonl", figures)
    assert any("shares of disputes do not add up" in each.text for each in verify(folder).findings)


def test_neighbours_cannot_count_a_confidential_report_that_was_merged(intake: Intake) -> None:
    main, secret = reported(intake), reported(intake, by=NEIGHBOUR, confidential=True)
    merge = MergeCase(command_id=uuid4(), case_id=secret.case_id, master_id=main.case_id)
    receipt(intake.ask((merge, DISPATCHER))[0])
    (matter,) = list_matters(intake.database, ListPublicMatters()).items
    view = get_case(intake.database, RESIDENT, GetCase(case_id=main.case_id))
    assert (matter.reports, view.supporters, view.merged_count) == (1, 0, 0)


def test_an_upgrade_takes_earlier_confidential_reports_out_of_their_places(intake: Intake) -> None:
    reported(intake)
    assert found(intake, "grid")["c01-g01", "reporting"] == (0, 1)
    (migration,) = Path(migrations.__file__).parent.glob("versions/*_confidential_figures.py")
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE cases SET confidential_by = 'reporter'"))
        connection.execute(sa.text(run_path(str(migration))["MARK"]))
    assert found(intake, "grid")["c01-g01", "reporting"] == (0, 0)
    assert found(intake)["*", "reporting"] == (0, 1)
