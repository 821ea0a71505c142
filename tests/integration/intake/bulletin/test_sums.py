"""Every table of a bulletin adds up for any period, and its numbers are those of the figures."""

from datetime import UTC, datetime, timedelta
from itertools import cycle, product
from uuid import uuid4

from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from chassis.local_time import to_local_day
from contracts.dispatch.events import WorkOrderOffered, WorkOrderReturned
from contracts.intake.queries import GetFigures
from services.intake.bulletin.scores import RATES
from services.intake.figures.queries import get_figures
from tests.integration.intake.bulletin.reading import assert_adds_up, index_units, read_bulletin
from tests.integration.intake.bulletin.test_bulletin import hide
from tests.integration.intake.district import (
    DISPATCHER,
    RESIDENT,
    WORKER,
    a_merging,
    a_refusal,
    a_settlement,
    a_withdrawal,
    an_order,
    closed,
    move_clock,
    receipt,
    reported,
)
from tests.integration.intake.figures.test_figures import as_pairs, asking
from tests.integration.intake.figures.test_levels import HOTLINE, ROWS, count_listed, town  # noqa: F401
from tests.support.examples import examples

# The departments that get a case in turn; all but the last miss their limit and return it.
COURSES = ((), ("CGJ",), ("COM",), ("COM", "ZJJ"), ("ZJJ", "COM"), ("ZJJ", "CGJ", "ZJJ"))
DAYS = (0, 1, 9, 33)


def fill(intake):
    """Report cases of every course at every level of place, on several days."""
    began = datetime.now(UTC)
    closed(intake)
    receipt(intake.ask((a_settlement(), WORKER))[0])
    receipt(intake.ask((a_refusal(reported(intake, category=None)), DISPATCHER))[0])
    receipt(intake.ask((a_withdrawal(reported(intake, category=None)), RESIDENT))[0])
    receipt(intake.ask((a_merging(reported(intake, category=None), reported(intake)), DISPATCHER))[0])
    cases = [({"by": HOTLINE, "grid": code}, course) for code, course in product(ROWS, COURSES)]
    cases += [({"by": WORKER}, course) for course in COURSES]
    for index, day in enumerate(DAYS):
        move_clock(intake, timedelta(days=day))
        now = began + timedelta(days=day)
        for (fields, course), days_left in zip(cases[index :: len(DAYS)], cycle((0, 0, 90))):
            case = reported(intake, category="0202" if course else None, **fields)
            events = []
            for turn, department in enumerate(course, 1):
                order, is_last = uuid4(), turn == len(course)
                due_at = now + timedelta(days=days_left if is_last else 0)
                events.append(an_order(WorkOrderOffered, case, order, department=department, due_at=due_at))
                if not is_last:
                    at = now + timedelta(seconds=1)
                    events.append(an_order(WorkOrderReturned, case, order, department=department, at=at))
            intake.tell("dispatch", *events)
            if fields["by"] is WORKER:
                hide(intake, case)
    return to_local_day(began)


def test_the_rows_of_any_table_add_up_to_its_total_for_any_period(town):  # noqa: F811
    first = fill(town)

    @settings(max_examples=examples(8), deadline=None, suppress_health_check=list(HealthCheck))
    @given(st.integers(-40, 35), st.integers(1, 80))
    @example(-1, 40)
    @example(9, 7)
    def check(start, length):
        since = first + timedelta(days=start)
        days = {"since": since, "until": since + timedelta(days=length)}
        bulletin = read_bulletin(town, **days)
        assert_adds_up(bulletin)
        shown = {"*": bulletin.results} | {each.code: each.results for each in bulletin.units.bureaus.rows}
        public = {}
        for scope in ("district", "department"):
            public |= as_pairs(get_figures(town.database, asking(None), GetFigures(scope=scope, **days)))
        for (code, results), name in product(shown.items(), RATES):
            rate = getattr(results, name)
            assert (rate.numerator, rate.denominator) == public[code, name]

    check()

    days = {"since": first - timedelta(days=1), "until": first + timedelta(days=40)}
    whole = read_bulletin(town, **days)
    assert whole.units.timed_again > 0
    assert {each.code for each in whole.units.streets.rows} == {"c02"}
    assert {"c01", "c03"} <= {each.code for each in whole.units.villages.rows}
    rows = {code: each.results for code, each in index_units(whole).items()} | {"-": whole.units.rest}
    for code, results in rows.items():
        unit = {"scope": "unit", "group": code, **days}
        assert count_listed(town, figure="reported", **unit) == results.reported
        for name in RATES:
            assert count_listed(town, figure=name, **unit) == getattr(results, name).denominator, (code, name)
    for each in whole.overdue.rows:
        late = {"figure": "on_time", "counts": False, "scope": "unit", "group": each.code, **days}
        assert [count_listed(town, open=is_open, **late) for is_open in (False, True)] == [
            each.late,
            each.open,
        ]
