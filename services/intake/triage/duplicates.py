"""Finds open cases that may duplicate unclassified reports."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct
from contracts.intake.views.cases import SimilarCase
from contracts.limits import EXCERPT_CHARACTERS
from contracts.vocabulary import Point
from services.distance import square
from services.intake.case.case import Case
from services.intake.case.lists.conditions import ACCUSED_ROLE, IS_CONFIDENTIAL
from services.intake.case.search.similarity import LATELY, NEAR_M, DraftReport, Match, best_matches
from services.intake.case.search.terms import pairs_of
from services.intake.case.search.wording import TextComparer
from services.intake.triage.rarity import district_rarity

_MOST = 3
# Of the same community: its open cases have an index. A crowd of new reports must not displace the cases that
# are classified, so each kind has a limit of its own.
_AROUND = f"""
SELECT report.id, c.case_id, c.number, c.category, c.grid, c.longitude_deg, c.latitude_deg, c.text,
    c.reported_at, kind.is_classified, {IS_CONFIDENTIAL}
FROM unnest(
    %(ids)s::uuid[], %(communities)s::text[], %(grids)s::text[],
    %(wests)s::float8[], %(easts)s::float8[], %(souths)s::float8[], %(norths)s::float8[]
) AS report (id, community, grid, west, east, south, north)
CROSS JOIN (VALUES (false, 40), (true, 30)) AS kind (is_classified, most)
CROSS JOIN LATERAL (
    SELECT * FROM cases AS c
    WHERE closed_at IS NULL AND aside_at IS NULL AND community = report.community AND reported_at > %(since)s
    AND (state NOT IN ('reported', 'awaiting_reporter')) = kind.is_classified
    AND proceeding ->> 'application' IS NULL
    AND {ACCUSED_ROLE} IS NULL AND case_id <> report.id AND (
        grid = report.grid
        OR (longitude_deg BETWEEN report.west AND report.east
            AND latitude_deg BETWEEN report.south AND report.north)
    ) ORDER BY reported_at DESC LIMIT kind.most
) AS c
"""  # noqa: S608 - our own words


class OpenCase(NamedTuple):
    """The fields of an open case that are compared and displayed."""

    case_id: UUID
    number: str
    category: str | None
    grid: str
    point: Point | None
    text: str
    reported_at: datetime
    is_classified: bool
    confidential: bool


def find_duplicates(
    connection: Connection,
    reports: Iterable[Case],
    *,
    now: datetime,
    likely_categories: Mapping[UUID, str] | None = None,
) -> dict[UUID, tuple[SimilarCase, ...]]:
    """Return up to three possible duplicates for each report, best match first.

    The best match among the classified cases is always one of them. A case of a report's likely category
    matches even if it is worded differently.
    """
    reports = list(reports)
    nearby = _open_cases_near(connection, reports, since=now - LATELY)
    if not nearby:
        return {each.case_id: () for each in reports}
    comparer = TextComparer(district_rarity(connection))
    likely = likely_categories or {}
    return {
        each.case_id: _duplicates_of(each, likely.get(each.case_id), nearby[each.case_id], comparer, now)
        for each in reports
    }


def _duplicates_of(
    report: Case, likely_category: str | None, nearby: list[OpenCase], comparer: TextComparer, now: datetime
) -> tuple[SimilarCase, ...]:
    suggested = frozenset([likely_category] if likely_category else [])
    draft = DraftReport(None, report.point, report.grid, report.text, suggested)
    if not pairs_of(report.text):
        return ()
    # Merging a confidential report with an open one could give its reporter away.
    offered = (each for each in nearby if each.confidential == report.confidential)
    ranked = best_matches(offered, draft, comparer=comparer, now=now, most=len(nearby))
    matches, classified = ranked[:_MOST], next((each for each in ranked if each.case.is_classified), None)
    if classified is not None and classified not in matches:
        matches[-1] = classified
    return tuple(_similar_case_view(each, report.community) for each in matches)


def _similar_case_view(found: Match[OpenCase], community: str) -> SimilarCase:
    return SimilarCase(
        case_id=found.case.case_id,
        number=found.case.number,
        excerpt=found.case.text[:EXCERPT_CHARACTERS],
        distance_m=None if found.distance_m is None else round(found.distance_m),
        community=community,
        category=found.case.category,
        confidential=found.case.confidential,
    )


def _open_cases_near(
    connection: Connection, reports: list[Case], *, since: datetime
) -> dict[UUID, list[OpenCase]]:
    squares = [(None,) * 4 if each.point is None else square(each.point, NEAR_M) for each in reports]
    params = {
        "since": since,
        "ids": [each.case_id for each in reports],
        "communities": [each.community for each in reports],
        "grids": [each.grid for each in reports],
        **{
            side: [each[n] for each in squares]
            for n, side in enumerate(("wests", "easts", "souths", "norths"))
        },
    }
    found: dict[UUID, list[OpenCase]] = defaultdict(list)
    for report_id, *row in direct.rows(connection, _AROUND, params):
        case_id, number, category, grid, longitude, latitude, *rest = row
        point = None if longitude is None else Point(longitude_deg=longitude, latitude_deg=latitude)
        found[report_id].append(OpenCase(case_id, number, category, grid, point, *rest))
    return found
