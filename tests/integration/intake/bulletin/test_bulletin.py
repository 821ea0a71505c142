"""What a bulletin says and keeps to itself, who reads it, and how a month is frozen."""

from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from uuid import uuid4

import msgspec
import pytest
import sqlalchemy as sa
from msgspec.structs import asdict, replace

from chassis.local_time import add_months, to_local_day
from chassis.refusal import Forbidden, Invalid, Refusal
from contracts.dispatch.events import WorkOrderOffered
from contracts.intake import bulletin as asks
from contracts.intake.commands.cases import MarkConfidential
from contracts.intake.table import GetTablePage
from contracts.intake.views.bulletin import OFFERED_WEIGHTS, Source
from contracts.registry.events import DepartmentDefined
from services.intake.bulletin.queries import get_assessment, get_bulletin, get_own_results
from services.intake.table.queries import get_table_page
from tests.integration.intake.bulletin.reading import NAMES, assert_adds_up, index_units, read_bulletin
from tests.integration.intake.district import (
    CLERK,
    DISPATCHER,
    INSPECTOR,
    OFFICER,
    WORKER,
    an_order,
    closed,
    move_clock,
    receipt,
    reported,
    somebody,
)
from tests.integration.intake.figures.test_review import a_mixed_week
from tests.integration.intake.recurring.test_hot_places import around_today, hot
from tests.integration.intake.recurring.test_recurring_problems import SMOKE, grouped

WEIGHTS = asks.EnteredWeights(**asdict(OFFERED_WEIGHTS))


def overdue(intake, department="CGJ", **fields):
    case = reported(intake, **fields)
    offer = an_order(WorkOrderOffered, case, uuid4(), department=department, due_at=datetime.now(UTC))
    intake.tell("dispatch", offer)
    return case


def do(intake, kind, by=INSPECTOR, **fields):
    (outcome,) = intake.ask((kind(command_id=uuid4(), **fields), by))
    return outcome.code if isinstance(outcome, Refusal) else "done"


def freeze(intake, month, **fields):
    return do(
        intake, asks.FreezeMonth, month=month["since"], bulletin=read_bulletin(intake, **month), **fields
    )


def hide(intake, case):
    receipt(intake.ask((MarkConfidential(command_id=uuid4(), case_id=case.case_id), DISPATCHER))[0])


@pytest.fixture
def month(intake):
    """Give a month that has just begun on the cell's clock."""
    today = to_local_day(datetime.now(UTC))
    first = add_months(today.replace(day=1), 1)
    move_clock(intake, first - today)
    return {"since": first, "until": add_months(first, 1)}


def end_month(intake):
    move_clock(intake, timedelta(days=64))


def test_a_bulletin_tells_what_became_of_the_reports_and_who_missed_a_limit(intake):
    bulletin = read_bulletin(intake, **a_mixed_week(intake))
    assert_adds_up(bulletin)
    assert (bulletin.district, bulletin.weights, bulletin.ways) == ("矿区", None, ())
    assert asdict(bulletin.volume) == {
        "received": 5,
        "merged": 0,
        "cancelled": 1,
        "assigned": 3,
        "spot": 0,
        "other": 1,
        "closed": 1,
        "open": 2,
        "refused": 1,
    }
    assert [(each.source, each.reported) for each in bulletin.sources] == [
        (Source.RESIDENT, 3),
        (Source.GRID_WORKER, 1),
    ]
    assert [(each.code, each.reported) for each in bulletin.categories] == [("0202", 3), ("-", 1)]
    # The department that returned its case keeps the miss, but is not asked to finish the case.
    late = [(each.code, each.late, len(each.cases)) for each in bulletin.overdue.rows]
    assert late == [("CGJ", 1, 1), ("ZJJ", 1, 0)]


def test_a_bulletin_is_for_the_district_and_of_a_year_at_most(intake):
    since = date(2026, 1, 1)
    for caller in (CLERK, OFFICER):
        with pytest.raises(Forbidden):
            get_bulletin(intake.database, caller, asks.GetBulletin(since=since, until=date(2026, 2, 1)))
    for until in (since, date(2027, 1, 3)):
        with pytest.raises(Invalid):
            read_bulletin(intake, since, until)


def test_hot_places_and_problems_have_numbers_but_no_words_and_no_private_matter(intake):
    secret = overdue(intake, text=SMOKE)
    hide(intake, secret)
    first, *_ = [overdue(intake, by=somebody("resident"), text=SMOKE) for _ in range(3)]
    grouped(intake)
    bulletin = read_bulletin(intake, **around_today())
    (estate,), (village,), (problem,) = bulletin.estates, bulletin.villages, bulletin.problems
    assert (estate.name, estate.area, estate.cases) == ("翠柳新城", "桥头社区", hot(intake).estates[0].cases)
    assert (village.name, village.cases, village.category_cases) == ("桥头社区", 3, 3)
    assert (problem.place, problem.lead, problem.new, problem.open) == ("翠柳新城", "CGJ", 3, 3)
    assert {each.example.number for each in (estate, village, problem)} == {first.number}
    assert [(each.open, len(each.cases)) for each in bulletin.overdue.rows] == [(4, 3)]
    whole = msgspec.json.encode(bulletin).decode()
    assert secret.number not in whole
    assert SMOKE.replace("翠柳新城", "")[:5] not in whole


def test_a_confidential_case_does_not_name_the_community_that_leads_it(intake):
    hide(intake, overdue(intake, "COM"))
    bulletin = read_bulletin(intake, **around_today())
    assert (index_units(bulletin), [each.code for each in bulletin.overdue.rows]) == ({}, ["-"])
    assert "c01" not in msgspec.json.encode(bulletin).decode()


@pytest.mark.parametrize(("caller", "own", "other"), [(OFFICER, "CGJ", "c01"), (CLERK, "c01", "CGJ")])
def test_a_unit_reads_its_own_row_and_opens_only_its_own_cases(intake, caller, own, other):
    cases = {"CGJ": overdue(intake), "c01": overdue(intake, "COM")}
    overdue(intake, "COM", grid="c02-g01")
    days = around_today()
    row = index_units(read_bulletin(intake, **days))[own]
    assert get_own_results(intake.database, caller, asks.GetOwnResults(place_names=NAMES, **days)).row == row
    asked = GetTablePage(figure="on_time", scope="unit", group=own, **days)
    assert [each.case_id for each in get_table_page(intake.database, caller, asked).items] == [
        cases[own].case_id
    ]
    for code in (other, "c02", "-"):
        with pytest.raises(Forbidden):
            get_table_page(intake.database, caller, replace(asked, group=code))
    with pytest.raises(Forbidden):
        get_own_results(intake.database, WORKER, asks.GetOwnResults(**days))


def test_units_have_scores_only_while_the_district_has_weights(intake):
    for _ in range(10):
        overdue(intake)

    def read_score():
        row = index_units(read_bulletin(intake, **around_today()))["CGJ"]
        return row.score, row.rank, row.few

    assert read_score() == (None, None, False)
    assert do(intake, asks.SetWeights, DISPATCHER, weights=WEIGHTS) == "forbidden"
    assert do(intake, asks.SetWeights, weights=replace(WEIGHTS, response=11)) == "invalid"
    assert do(intake, asks.SetWeights, weights=WEIGHTS) == "done"
    assert read_score() == (None, None, True)
    do(intake, asks.SetWeights, weights=replace(WEIGHTS, on_time=90, resolution=0, overall_satisfaction=0))
    assert read_score() == ("0.00", 1, False)
    do(intake, asks.SetWeights, weights=None)
    assert read_score() == (None, None, False)


def test_only_an_inspector_freezes_a_month_and_only_once_it_has_ended(intake, month):
    assert freeze(intake, month) == "invalid"
    end_month(intake)
    assert freeze(intake, month | {"since": month["since"].replace(day=2)}) == "invalid"
    assert freeze(intake, month, by=DISPATCHER) == "forbidden"
    assert do(intake, asks.UnfreezeMonth, month=month["since"]) == "conflict"
    assert [freeze(intake, month), freeze(intake, month)] == ["done", "conflict"]
    assert get_assessment(intake.database, DISPATCHER, asks.GetAssessment()).frozen_months == (
        month["since"],
    )


def test_a_frozen_month_stays_as_it_was_and_tells_what_has_changed(intake, month):
    closed(intake)
    waiting = reported(intake)
    end_month(intake)
    freeze(intake, month)
    frozen = read_bulletin(intake, **month)
    assert (frozen.frozen_at, frozen.changes) == (frozen.freezes[0].at, ())

    intake.tell("registry", ("department:CGJ", DepartmentDefined(code="CGJ", name_zh="新局", name_en="New")))
    do(intake, asks.SetWeights, weights=WEIGHTS)
    late = an_order(WorkOrderOffered, waiting, uuid4(), department="ZJJ", due_at=datetime.now(UTC))
    intake.tell("dispatch", late)
    later = read_bulletin(intake, **month, names={"140303": "新区"})
    assert replace(later, changes=()) == frozen
    changed = {
        each.code: (each.was.on_time.denominator, each.now.on_time.denominator) for each in later.changes
    }
    assert (changed["*"], changed["ZJJ"]) == ((1, 2), (0, 1))
    own = get_own_results(intake.database, OFFICER, asks.GetOwnResults(**month))
    assert (own.row, own.weights) == (index_units(frozen)["CGJ"], None)

    assert do(intake, asks.UnfreezeMonth, month=month["since"]) == "done"
    thawed = read_bulletin(intake, **month)
    assert (thawed.frozen_at, index_units(thawed)["CGJ"].name) == (None, "新局")
    freeze(intake, month, as_before=True)
    again = read_bulletin(intake, **month)
    assert [each.frozen for each in again.freezes] == [True, False, True]
    assert replace(again, changes=(), freezes=frozen.freezes) == frozen


def test_a_frozen_month_drops_the_number_of_a_case_that_becomes_private(intake, month):
    first, *_ = [overdue(intake, by=somebody("resident"), text=SMOKE) for _ in range(3)]
    grouped(intake)
    end_month(intake)
    freeze(intake, month)
    assert msgspec.json.encode(read_bulletin(intake, **month)).decode().count(first.number) == 4
    hide(intake, first)
    assert first.number not in msgspec.json.encode(read_bulletin(intake, **month)).decode()


def test_a_month_that_an_earlier_version_froze_opens_whole(intake):
    """Never rewrite the file: give a new field a default, or convert the stored months by a migration."""
    stored = (Path(__file__).parent / "frozen.json").read_text()
    with intake.database.engine.begin() as connection:
        statement = "INSERT INTO frozen_month VALUES ('2027-02-01', true, '[]', CAST(:stored AS jsonb))"
        connection.execute(sa.text(statement), {"stored": stored})
    opened = replace(read_bulletin(intake, date(2027, 2, 1), date(2027, 3, 1)), changes=())
    assert_contains(msgspec.json.decode(msgspec.json.encode(opened)), msgspec.json.decode(stored))


def assert_contains(opened, stored):
    if isinstance(stored, dict):
        for name, value in stored.items():
            assert_contains(opened[name], value)
    elif isinstance(stored, list):
        for pair in zip(opened, stored, strict=True):
            assert_contains(*pair)
    else:
        assert opened == stored
