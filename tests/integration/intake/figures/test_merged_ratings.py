"""The ratings of merged reports reach the overall satisfaction, once for each household."""

import json
from datetime import UTC, datetime
from importlib import import_module

import pytest
import sqlalchemy as sa
from qiaotou_verifier.check import verify

from services.intake.figures import merged_ratings
from services.intake.figures.tally import Scope
from services.intake.incident.answers.handlers import ask_all_reporters
from services.intake.reference.regrouping import Regrouping
from tests.integration.intake.bulletin.reading import index_units, read_bulletin
from tests.integration.intake.case.test_corrections import take
from tests.integration.intake.case.test_merged_outcomes import complete, saying
from tests.integration.intake.district import (
    CLERK,
    NEIGHBOUR,
    RESIDENT,
    WORKER,
    a_check,
    a_good_answer,
    a_merging,
    archived,
    reported,
    somebody,
)
from tests.integration.intake.figures.test_figures import KEY, PERIOD, found, published
from tests.integration.intake.table.test_table import ids

OVERALL = "overall_satisfaction"


def joined(intake, *reports):
    """Return a checked main case of `RESIDENT`, and the reports that were merged into it."""
    main = reported(intake)
    others = [reported(intake, by, **{"category": None, **fields}) for by, fields in reports]
    for each in others:
        take(intake, a_merging(each, main))
    complete(intake, main)
    take(intake, a_check(main), WORKER)
    return main, *others


def overall(intake, scope="district", group="*"):
    """Return a group's figure, after comparing it with the bulletin and with the cases behind it."""
    figure = found(intake, scope).get((group, OVERALL), (0, 0))
    in_table = ids(intake, figure=OVERALL, scope=scope, group=group, **PERIOD._asdict())
    assert bool(in_table) == bool(figure[1])
    bulletin = read_bulletin(intake, *PERIOD)
    shown = {("department", code): each.results for code, each in index_units(bulletin).items()}
    if results := (shown | {("district", "*"): bulletin.results}).get((scope, group)):
        assert (results.overall_satisfaction.numerator, results.overall_satisfaction.denominator) == figure
    assert bulletin.units.total.overall_satisfaction == bulletin.results.overall_satisfaction
    return figure


def test_a_rating_counts_for_the_lead_and_for_the_raters_own_community(intake):
    main, hers = joined(intake, (NEIGHBOUR, {"grid": "c02-g01"}))
    take(intake, a_good_answer(main), CLERK)
    take(intake, saying(hers, fixed=True, score=1), NEIGHBOUR)
    assert (
        overall(intake)
        == overall(intake, "department", "CGJ")
        == overall(intake, "category", "0202")
        == (1, 2)
    )
    assert [overall(intake, "community", each) for each in ("c01", "c02")] == [(1, 1), (0, 1)]
    assert found(intake)["*", "satisfaction"] == (1, 1)


def test_a_home_counts_once_with_its_latest_rating(intake):
    husband = somebody("resident")
    _, first, second, his = joined(intake, (NEIGHBOUR, {}), (NEIGHBOUR, {}), (husband, {}))
    with intake.database.engine.begin() as connection:
        at_home = sa.text("UPDATE cases SET household = 'home' WHERE case_id = ANY(:ids)")
        connection.execute(at_home, {"ids": [first.case_id, his.case_id]})
    for case, by, score in (
        (first, NEIGHBOUR, 5),
        (his, husband, 2),
        (second, NEIGHBOUR, 4),
        (second, NEIGHBOUR, 3),
    ):
        take(intake, saying(case, fixed=True, score=score), by)
        assert overall(intake) == (int(score >= 4), 1)


@pytest.mark.parametrize("is_visit_last", [True, False])
def test_the_reporter_of_the_main_case_counts_once(intake, is_visit_last):
    main, again = joined(intake, (RESIDENT, {}))
    steps = [(a_good_answer(main), CLERK), (saying(again, fixed=True, score=1), RESIDENT)]
    for step in reversed(steps) if is_visit_last else steps:
        take(intake, *step)
    assert overall(intake) == overall(intake, "department", "CGJ") == (int(is_visit_last), 1)


def test_not_fixed_is_a_bad_rating_until_the_household_rates_its_own_case(intake):
    _, hers = joined(intake, (NEIGHBOUR, {}))
    take(intake, saying(hers, fixed=True, score=5), NEIGHBOUR)
    take(intake, saying(hers), NEIGHBOUR)
    assert overall(intake, "department", "CGJ") == (0, 1)
    complete(intake, hers)
    take(intake, a_check(hers), WORKER)
    take(intake, a_good_answer(hers), NEIGHBOUR)
    assert overall(intake, "department", "CGJ") == (1, 1)


def test_a_bad_rating_outlasts_a_second_question_and_a_yes_without_a_score(intake):
    _, hers, his = joined(intake, (NEIGHBOUR, {}), (other := somebody("resident"), {}))
    take(intake, saying(his, fixed=True), other)
    take(intake, saying(hers), NEIGHBOUR)
    take(intake, a_merging(hers, second := reported(intake)))
    complete(intake, second)
    take(intake, a_check(second), WORKER)
    ask_all_reporters(intake.database)
    take(intake, saying(hers, fixed=True), NEIGHBOUR)
    assert overall(intake) == (0, 1)


def test_a_confidential_rating_counts_for_the_district_alone_and_replaces_no_other(intake):
    main, hers, again = joined(intake, *((by, {"confidential": True}) for by in (NEIGHBOUR, RESIDENT)))
    take(intake, a_good_answer(main), CLERK)
    for case, by in ((hers, NEIGHBOUR), (again, RESIDENT)):
        take(intake, saying(case, fixed=True, score=1), by)
    assert overall(intake) == (1, 2)
    for group in (("community", "c01"), ("department", "CGJ"), ("category", "0202")):
        assert overall(intake, *group) == (1, 1)


def test_the_ratings_of_a_period_are_found_without_reading_all_earlier_ones(intake):
    today = datetime.now(UTC).date()
    counts = merged_ratings.build_ratio(
        Scope.DISTRICT, "", sa.true(), Regrouping(frozenset(), {}, {}), since=today, until=today
    )
    with intake.database.engine.begin() as connection:
        query = sa.select(*counts).compile(connection, compile_kwargs={"literal_binds": True})
        connection.exec_driver_sql("SET LOCAL enable_seqscan = off")
        plan = connection.exec_driver_sql(f"EXPLAIN {query}").scalars().all()
    assert [each for each in plan if "Seq Scan on merged_rating" in each] == []


def test_the_migration_counts_the_answers_that_were_stored(intake):
    homes = [(somebody("resident"), {}) for _ in range(4)]
    _, *reports = joined(intake, *homes)
    answers = ({"fixed": True, "score": 4}, {"fixed": True, "score": 3}, {"fixed": True}, {})
    for case, (by, _), answer in zip(reports, homes, answers, strict=True):
        take(intake, saying(case, **answer), by)
    with intake.database.engine.begin() as connection:
        connection.execute(sa.text("DELETE FROM merged_rating"))
        connection.execute(
            sa.text(import_module("services.intake.migrations.versions.0070_merged_ratings").FILL)
        )
    assert overall(intake) == (1, 3)


@pytest.fixture
def folder(intake, tmp_path):
    """Give a publication with two return visits, of which a later rating replaces one, and another rating."""
    archived(intake)
    main, hers, again = joined(intake, (NEIGHBOUR, {"grid": "c02-g01", "category": "0202"}), (RESIDENT, {}))
    take(intake, a_good_answer(main), CLERK)
    take(intake, saying(hers, fixed=True, score=1), NEIGHBOUR)
    take(intake, saying(again, fixed=True, score=2), RESIDENT)
    return published(intake, tmp_path)


def test_the_verifier_accepts_a_publication_that_has_no_single_rating(folder):
    report = verify(folder, key=KEY.public)
    assert (report.findings, report.totals["satisfaction"], report.totals[OVERALL]) == ([], (2, 2), (1, 3))
    assert report.communities["c02"][OVERALL] == (0, 1)
    events = map(json.loads, (folder / "events.jsonl").read_text().splitlines())
    assert [each["facts"] for each in events if each["step"] == "confirm_outcome"] == [{}, {}]


def test_the_verifier_finds_sums_that_cannot_be_true(folder):
    file = folder / "figures.jsonl"
    lines = [json.loads(each) for each in file.read_text().splitlines()]
    forgeries = [
        ("*", {"numerator": 2}, "recomputed 1/3"),
        ("*", {"replaced_satisfied": 0}, "not possible"),
        ("c02", {"added": 3, "denominator": 3}, "than the merged reports can have given"),
        (
            "CGJ",
            {"added_satisfied": 1, "numerator": 2, "value": "0.666667"},
            "more ratings than the district",
        ),
        ("c02", {"group": "c02-renamed"}, "c02 overall_satisfaction is missing"),
    ]
    for group, changes, finding in forgeries:
        forged = [
            each | changes if (each["group"], each["figure"]) == (group, OVERALL) else each for each in lines
        ]
        file.write_text("".join(json.dumps(each) + "\n" for each in forged))
        assert any(finding in each.text for each in verify(folder).findings), finding
