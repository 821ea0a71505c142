"""The query for nearby open cases, which helps a reporter avoid a duplicate report."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.masking import mask_numbers
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.intake.queries import ListNearbyCases
from contracts.intake.views.cases import NearbyCase, NearbyCases
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import VISIBLE_KINDS, Point, Role
from services.distance import compute_bounding_box
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    WHOLE,
    find_disclosure,
    hide_unreadable,
    is_kept_from_session,
)
from services.intake.case.lifecycle.table import roles_of
from services.intake.case.model import validation
from services.intake.case.model.case import Case, copy_fields
from services.intake.case.model.states import Step
from services.intake.case.queries.views import build_excerpt
from services.intake.case.steps.publicity import is_public_matter
from services.intake.case.store import reads
from services.intake.case.store.merged import count_households
from services.intake.case.store.reads import Support
from services.intake.case.store.repository import CaseStore
from services.intake.reference.public_categories import load_public_meanings
from services.intake.reference.repository import find_district_code
from services.intake.search.similarity import LATELY, NEAR_M, DraftReport, OpenCase, find_best_matches
from services.intake.search.wording import Rarity, TextComparer
from services.intake.suggestion.suggesting import get_suggester
from services.intake.triage.duplicates import load_meanings

MAX_RESULTS = 5
# A thousandth of a degree is about 100 m: distances from a few places would give away the reporter's door.
_ROUGH_DIGITS = 3
_MIN_SHARE = 0.2
# Newest first along the index of open cases; the degrees are a square around the place.
_NEARBY = """
WHERE closed_at IS NULL AND aside_at IS NULL AND reported_at > %(since)s
AND (kind = ANY(%(kinds)s) OR %(of_any_kind)s) AND (
    grid = %(grid)s
    OR (longitude_deg BETWEEN %(west)s AND %(east)s AND latitude_deg BETWEEN %(south)s AND %(north)s)
) ORDER BY reported_at DESC LIMIT 200
"""


def list_nearby_cases(database: Database, principal: Principal, query: ListNearbyCases) -> NearbyCases:
    """Return open cases that may duplicate a new report. Raises: Forbidden, Invalid.

    Only text that the caller may read is compared; otherwise a match could confirm a guessed name. Staff who
    take calls also get unclassified cases and those of other kinds, if they may see them. A resident gets
    only public matters, because a category and a distance could reveal that somebody has complained about
    that resident.
    """
    if not principal.has(*roles_of(Step.REPORT, None)):
        raise Forbidden
    draft = DraftReport(query.category, _parse_point(query), query.grid, query.text or "", unfinished=True)
    takes_calls = principal.has(Role.HOTLINE, Role.CLERK)
    suggester = get_suggester(database)
    with database.reading() as connection:
        now = cell_now(connection)
        if query.text:
            suggester.refresh(connection, to_local_day(now))
            # What was learned would lead from a guessed name to the category of that person's report.
            suggested = (
                code for code, share in suggester.rank_by_sample_words(query.text) if share >= _MIN_SHARE
            )
            draft = draft._replace(suggested=frozenset(suggested))
        if query.grid in {UNKNOWN_PLACE, find_district_code(connection)}:
            draft = draft._replace(grid=None)
        draft = draft._replace(meanings=load_meanings(connection, now))
        public = load_public_meanings(connection)
        cases: dict[UUID, Case] = {
            each.case_id: _restrict_to_visible(each, principal)
            for each in list_open_near(connection, draft, since=now - LATELY, of_any_kind=takes_calls)
            if is_public_matter(each, public) or find_disclosure(principal, each) is not None
            if not _is_unlisted(each) or each.is_reported_by(principal.account)
            if not is_kept_from_session(principal, each)
        }
        compared = (OpenCase(**copy_fields(each, OpenCase._fields)) for each in cases.values())
        # The district's rarity of a word would show whether hidden reports use it.
        found = find_best_matches(
            compared, draft, comparer=TextComparer(Rarity()), now=now, limit=MAX_RESULTS
        )
        ids = [each.case.case_id for each in found]
        support = reads.load_support_by_case(connection, ids, principal.account)
        households = count_households(connection, ids)
    return NearbyCases(
        items=tuple(
            _build_view(cases[key], each.distance_m, support[key], households[key], principal)
            for key, each in zip(ids, found, strict=True)
        )
    )


def _is_unlisted(case: Case) -> bool:
    """Return whether a case is left out even for staff, because they must not learn how far away it is."""
    return case.confidential or case.is_personal_danger or case.restriction.is_hidden


def _restrict_to_visible(case: Case, principal: Principal) -> Case:
    """Return the case as the caller may see it, with rounded coordinates if the exact ones are hidden."""
    disclosure = find_disclosure(principal, case) or OF_OTHER_RESIDENTS
    seen = hide_unreadable(case, disclosure)
    if disclosure.exactly or case.place.point is None:
        return seen
    rough = Point(
        longitude_deg=round(case.place.point.longitude_deg, _ROUGH_DIGITS),
        latitude_deg=round(case.place.point.latitude_deg, _ROUGH_DIGITS),
    )
    return seen.with_changes(point=rough)


def _parse_point(query: ListNearbyCases) -> Point | None:
    if query.longitude_deg is None or query.latitude_deg is None:
        return None
    return validation.clean_point(Point(longitude_deg=query.longitude_deg, latitude_deg=query.latitude_deg))


def _build_view(
    case: Case, distance_m: float | None, support: Support, households: int, principal: Principal
) -> NearbyCase:
    excerpt = build_excerpt(case, WHOLE)
    return NearbyCase(
        case_id=case.case_id,
        category=case.classification.category or "",
        meaning=case.meaning,
        excerpt=mask_numbers(excerpt.excerpt),
        distance_m=None if distance_m is None else round(distance_m),
        reported_at=case.report.reported_at,
        supporters=support.number,
        households=households,
        mine=support.own or case.is_reported_by(principal.account),
        picture=excerpt.picture,
        grid=case.place.grid,
        state=case.state,
    )


def list_open_near(
    connection: Connection, sketch: DraftReport, *, since: datetime, of_any_kind: bool = False
) -> list[Case]:
    """Return the open cases in the grid or near the point of a draft report.

    Only event and component cases are returned. With `of_any_kind`, other kinds and unclassified cases are
    returned too.
    """
    west, east, south, north = (
        (None,) * 4 if sketch.point is None else compute_bounding_box(sketch.point, NEAR_M)
    )
    params = {
        "since": since,
        "kinds": sorted(VISIBLE_KINDS),
        "of_any_kind": of_any_kind,
        "grid": sketch.grid,
        "west": west,
        "east": east,
        "south": south,
        "north": north,
    }
    return CaseStore.read(connection, _NEARBY, params)
