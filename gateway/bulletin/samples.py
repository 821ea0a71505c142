"""Invented bulletins, on which a template is tried before it is accepted."""

from datetime import UTC, date, datetime
from uuid import UUID

from msgspec.structs import replace

from contracts.intake.views import bulletin as views
from contracts.intake.views.recurring import ProblemStep
from contracts.intake.views.review import MedianTime, Share, Way, WayFigures


def _results(reported: int, good: int) -> views.Results:
    """Return sample results in which each of the four rates is `good` out of `reported`."""
    share = Share(numerator=good, denominator=reported)
    return views.Results(
        reported=reported, response=share, on_time=share, resolution=share, overall_satisfaction=share
    )


def _unit_table(name: str, group: views.UnitGroup, score: str | None) -> views.UnitTable:
    results = _results(20, 19)
    rank = 1 if score else None
    row = views.AssessedUnit(code=group, name=name, group=group, results=results, score=score, rank=rank)
    return views.UnitTable(rows=(row,), total=results)


def _units(score: str | None) -> views.Units:
    return replace(
        EMPTY.units,
        bureaus=_unit_table("城市管理局", views.UnitGroup.BUREAUS, score),
        streets=_unit_table("东风街道", views.UnitGroup.STREETS, score),
        total=_results(40, 38),
    )


_NONE = _results(0, 0)
_NO_UNITS = views.UnitTable(rows=(), total=_NONE)
_CASE = views.CaseNumber(case_id=UUID(int=1), number="110101-20261102-000001")
_PLACE = views.BulletinPlace(
    code="e1",
    name="松园小区",
    area="松园社区",
    cases=9,
    open=1,
    category="路灯",
    category_cases=7,
    example=_CASE,
)
_HOUR = MedianTime(cases=20, median_s=3600)

EMPTY = views.Bulletin(
    since=date(2026, 11, 1),
    until=date(2026, 12, 1),
    at=datetime(2026, 12, 10, tzinfo=UTC),
    district="示例区",
    centre="示例区指导中心",
    results=_NONE,
    before=views.ComparedPeriod(since=date(2026, 10, 1), until=date(2026, 11, 1), results=_NONE),
    last_year=views.ComparedPeriod(since=date(2025, 11, 1), until=date(2025, 12, 1), results=_NONE),
    volume=views.Volume(**dict.fromkeys(views.Volume.__struct_fields__, 0)),
    sources=(),
    ticket_sources=(),
    ticket_kinds=(),
    categories=(),
    communities=(),
    estates=(),
    villages=(),
    problems=(),
    problem_count=0,
    weights=None,
    minimum_volume=10,
    units=views.Units(
        bureaus=_NO_UNITS, streets=_NO_UNITS, villages=_NO_UNITS, rest=_NONE, total=_NONE, timed_again=0
    ),
    overdue=views.Overdue(rows=(), late=0, finished=0, open=0),
    ways=(),
)
UNSCORED = replace(
    EMPTY,
    results=_results(40, 38),
    before=replace(EMPTY.before, results=_results(32, 28)),
    volume=replace(EMPTY.volume, received=43, merged=2, cancelled=1, assigned=40, closed=39, open=1),
    sources=(views.SourceCount(source=views.Source.CITY, reported=40),),
    ticket_sources=(views.LabelCount(label="12345热线", reported=40),),
    ticket_kinds=(views.LabelCount(label="求助", reported=40),),
    categories=(
        views.GroupVolume(
            code="lamps", name="路灯", reported=40, reported_before=32, households=35, households_before=30
        ),
    ),
    estates=(_PLACE,),
    problems=(
        views.BulletinProblem(
            problem_id=UUID(int=2),
            place="松园小区",
            category="路灯",
            lead="城市管理局",
            first_on=date(2026, 10, 8),
            cases=11,
            new=7,
            open=1,
            reworked=2,
            status=ProblemStep.REFERRED,
            example=_CASE,
        ),
    ),
    problem_count=1,
    units=_units(None),
    overdue=views.Overdue(
        rows=(views.OverdueUnit(code="CGJ", name="城市管理局", late=2, finished=1, open=1, cases=(_CASE,)),),
        late=2,
        finished=1,
        open=1,
    ),
)
SCORED = replace(
    UNSCORED,
    last_year=replace(EMPTY.last_year, results=_results(50, 45)),
    villages=(replace(_PLACE, code="v1", name="柳树湾村", area="青石镇"),),
    weights=views.OFFERED_WEIGHTS,
    units=_units("95.00"),
    ways=(
        WayFigures(
            way=Way.STREET,
            reported=20,
            signing=_HOUR,
            answering=_HOUR,
            on_time=Share(numerator=19, denominator=20),
            satisfaction=Share(numerator=19, denominator=20),
        ),
    ),
    frozen_at=EMPTY.at,
)
