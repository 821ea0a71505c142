"""Compares the cases that went through a street with those that went directly to a community.

A case's way is that of its lead. One that a reorganisation took from a street office has gone through it.
"""

from datetime import datetime, timedelta

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Expression, Query, inline, is_one_of, text_at
from chassis.principal import COMMUNITY_WORK
from contracts.intake.views.review import MedianTime, Share, Way, WayFigures
from contracts.registry.events import Tier
from contracts.registry.remits import RemitKind
from services.intake.case.model.states import Step
from services.intake.case.model.tables import timeline
from services.intake.figures import models
from services.intake.figures.formulas import OVERALL, REPORTED, Figure, get_formula
from services.intake.figures.reads import Period, build_contribution
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.reference import repository as reference
from services.intake.reference.regrouping import Regrouping

f, _ENTRY, _UNIT = models.cases.c, timeline.c, reference.departments.c
_HAS_STREETS = sa.select(sa.exists().where(reference.places.c.tier == inline(Tier.STREET)))
# An office that has ended stays on record.
_OFFICES = sa.select(_UNIT.code).where(text_at(_UNIT.remit, "kind") == inline(RemitKind.STREET))
_FIRST_LEAD = sa.func.coalesce(text_at(f.tally, "taken_from"), f.department)
_STEPS = (Step.ORDER_OFFERED, Step.ORDER_SIGNED, Step.ORDER_COMPLETED)
# When the lead first got the order, signed it and answered.
_TIMES = (
    sa.select(
        *(sa.func.min(_ENTRY.at).filter(_ENTRY.step == inline(each)).label(each.name) for each in _STEPS)
    )
    .where(_ENTRY.case_id == f.case_id, is_one_of(_ENTRY.step, _STEPS), ~_ENTRY.late)
    .where(text_at(_ENTRY.detail, "department").in_([_FIRST_LEAD, f.department]))
    .correlate(models.cases)
    .lateral("times")
)


def compare_ways(
    connection: Connection, period: Period, places: Regrouping, *, now: datetime
) -> tuple[WayFigures, ...]:
    """Return the figures of two ways to dispatch: to a street office, and directly to a community.

    A district that has never had a street gets an empty result.
    """
    if not connection.scalar(_HAS_STREETS):
        return ()
    totals = _select_totals(period, places, now)
    found = []
    for way, condition in (
        (Way.STREET, _FIRST_LEAD.in_(_OFFICES)),
        (Way.DIRECT, inline(COMMUNITY_WORK) == _FIRST_LEAD),
    ):
        row = connection.execute(totals.where(condition)).one()
        found.append(
            WayFigures(
                way=way,
                reported=row.reported,
                signing=_build_median(row.signed, row.to_sign),
                answering=_build_median(row.answered, row.to_answer),
                on_time=Share(numerator=row.on_time, denominator=row.fell_due),
                satisfaction=Share(numerator=row.satisfied, denominator=row.visits),
            )
        )
    return tuple(found)


def _select_totals(period: Period, places: Regrouping, now: datetime) -> Query:
    """Select one row of totals for the period's cases that have a lead.

    `to_sign` and `to_answer` are median times from the offer of the order. `signed` and `answered` count the
    cases behind them.
    """
    reported, on_time, satisfaction = (
        build_contribution(Scope.DISTRICT, WHOLE_DISTRICT, get_formula(name), period, places, now=now)
        for name in (REPORTED, Figure.ON_TIME, OVERALL)
    )
    offered_at, signed_at, answered_at = _TIMES.c
    columns = {
        "reported": sa.func.count(),
        "signed": sa.func.count(signed_at - offered_at),
        "to_sign": _select_median(signed_at - offered_at),
        "answered": sa.func.count(answered_at - offered_at),
        "to_answer": _select_median(answered_at - offered_at),
        "on_time": _select_sum(on_time.numerator),
        "fell_due": _select_sum(on_time.denominator),
        "satisfied": _select_sum(satisfaction.numerator),
        "visits": _select_sum(satisfaction.denominator),
    }
    return (
        sa.select(*(column.label(name) for name, column in columns.items()))
        .select_from(models.cases.join(_TIMES, sa.true()))
        .where(reported.is_counted, f.department.is_not(None))
    )


def _select_sum(value: Expression) -> Expression:
    return sa.func.coalesce(sa.func.sum(value), inline(0))


def _select_median(time: Expression) -> Expression:
    return sa.func.percentile_cont(0.5).within_group(time)


def _build_median(cases: int, median: timedelta | None) -> MedianTime:
    return MedianTime(cases=cases, median_s=None if median is None else round(median.total_seconds()))
