"""Finds open cases that may duplicate unclassified reports."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Query, inline, is_one_of, text_at
from chassis.local_time import to_local_day
from contracts.intake.titles import build_headline
from contracts.intake.views.cases import SimilarCase
from contracts.vocabulary import Point
from services.distance import compute_bounding_box
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import ACCUSED_ROLE, IS_CONFIDENTIAL, IS_OPEN, MEANING
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases
from services.intake.reference.meanings import FIRST_MEANING, Meanings, index_meanings
from services.intake.search.similarity import LATELY, NEAR_M, DraftReport, Match, OpenCase, find_best_matches
from services.intake.search.terms import list_pairs
from services.intake.search.wording import TextComparer
from services.intake.suggestion.suggesting import load_categories_in_force
from services.intake.triage.rarity import load_district_rarity

_MAX_DUPLICATES = 3
_SIDES = ("west", "east", "south", "north")


def _select_nearby() -> Query:
    """Select the open cases near several reports, which are given as one array for each of their columns.

    Only a report's own community is searched, because its open cases have an index. Classified and
    unclassified cases have separate limits, so that a crowd of new reports cannot displace the classified
    cases.
    """
    types: dict[str, Any] = {"id": sa.Uuid, "community": sa.Text, "grid": sa.Text}
    types |= dict.fromkeys(_SIDES, sa.Double)
    arrays = (sa.bindparam(name, type_=sa.ARRAY[Any](kind)) for name, kind in types.items())
    report = sa.func.unnest(*arrays).table_valued(*types).render_derived("report")
    kind = sa.union_all(
        sa.select(sa.false().label("is_classified"), inline(40).label("most")),
        sa.select(sa.true(), inline(30)),
    ).subquery("kind")
    c = cases.c
    is_in_square = sa.and_(
        c.longitude_deg.between(report.c.west, report.c.east),
        c.latitude_deg.between(report.c.south, report.c.north),
    )
    near = (
        sa.select(c.case_id, c.number, c.category, c.grid, c.longitude_deg, c.latitude_deg, c.text)
        .add_columns(c.reported_at, kind.c.is_classified, IS_CONFIDENTIAL.label("confidential"))
        .add_columns(sa.func.coalesce(MEANING, inline(FIRST_MEANING)).label("meaning"))
        .where(IS_OPEN, c.community == report.c.community, c.reported_at > sa.bindparam("since"))
        .where((~is_one_of(c.state, (State.REPORTED, State.AWAITING_REPORTER))) == kind.c.is_classified)
        .where(text_at(c.proceeding, "application").is_(None), ACCUSED_ROLE.is_(None))
        .where(c.case_id != report.c.id, sa.or_(c.grid == report.c.grid, is_in_square))
        .order_by(c.reported_at.desc())
        .limit(kind.c.most)
        .correlate(report, kind)
        .lateral("near")
    )
    return sa.select(report.c.id, near).select_from(report.join(kind, sa.true()).join(near, sa.true()))


_NEARBY = _select_nearby()


def load_meanings(connection: Connection, now: datetime) -> Meanings:
    """Return the present meaning of each category in force."""
    return index_meanings(load_categories_in_force(connection, to_local_day(now)).values())


def find_duplicates(
    connection: Connection,
    reports: Iterable[Case],
    *,
    now: datetime,
    likely_categories: Mapping[UUID, str] | None = None,
) -> dict[UUID, tuple[SimilarCase, ...]]:
    """Return up to three possible duplicates for each report, best match first.

    The best match among the classified cases is always included. A case of a report's likely category matches
    even if it is worded differently.
    """
    reports = list(reports)
    nearby = _load_open_cases_near(connection, reports, since=now - LATELY)
    if not nearby:
        return {each.case_id: () for each in reports}
    comparer = TextComparer(load_district_rarity(connection))
    likely = likely_categories or {}
    meanings = load_meanings(connection, now)
    return {
        each.case_id: _pick_duplicates(
            each, likely.get(each.case_id), nearby[each.case_id], comparer, now, meanings=meanings
        )
        for each in reports
    }


def _pick_duplicates(
    new: Case,
    likely_category: str | None,
    nearby: list[OpenCase],
    comparer: TextComparer,
    now: datetime,
    *,
    meanings: Meanings,
) -> tuple[SimilarCase, ...]:
    suggested = frozenset([likely_category] if likely_category else [])
    grid = new.place.grid if new.is_placed else None
    draft = DraftReport(None, new.place.point, grid, new.report.text, suggested, meanings=meanings)
    if not list_pairs(new.report.text):
        return ()
    # Merging a confidential report with an open one could give its reporter away.
    offered = (each for each in nearby if each.confidential == new.confidential)
    ranked = find_best_matches(offered, draft, comparer=comparer, now=now, limit=len(nearby))
    matches = ranked[:_MAX_DUPLICATES]
    classified = next((each for each in ranked if each.case.is_classified), None)
    if classified is not None and classified not in matches:
        matches[-1] = classified
    return tuple(_build_view(each, new.place.community) for each in matches)


def _build_view(found: Match, community: str) -> SimilarCase:
    return SimilarCase(
        case_id=found.case.case_id,
        number=found.case.number,
        excerpt=build_headline(found.case.text),
        distance_m=None if found.distance_m is None else round(found.distance_m),
        community=community,
        category=found.case.category,
        confidential=found.case.confidential,
    )


def _load_open_cases_near(
    connection: Connection, reports: list[Case], *, since: datetime
) -> dict[UUID, list[OpenCase]]:
    squares = [
        (None,) * 4 if each.place.point is None else compute_bounding_box(each.place.point, NEAR_M)
        for each in reports
    ]
    params = {
        "since": since,
        "id": [each.case_id for each in reports],
        "community": [each.place.community for each in reports],
        "grid": [each.place.grid if each.is_placed else None for each in reports],
        **{side: [each[n] for each in squares] for n, side in enumerate(_SIDES)},
    }
    found: dict[UUID, list[OpenCase]] = defaultdict(list)
    for report_id, *row in connection.execute(_NEARBY, params):
        case_id, number, category, grid, longitude, latitude, *rest = row
        point = None if longitude is None else Point(longitude_deg=longitude, latitude_deg=latitude)
        found[report_id].append(OpenCase(case_id, number, category, grid, point, *rest))
    return found
