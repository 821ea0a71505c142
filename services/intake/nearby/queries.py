"""Query handlers for public matters and the list of public categories."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Condition, equals_any
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import NotFound
from contracts.intake.queries import (
    GetMatterFollowing,
    GetPublicCategories,
    GetPublicMatter,
    ListPublicMatters,
)
from contracts.intake.views.nearby import MatterFollowing, PublicCategories, PublicMatter, PublicMatters
from contracts.vocabulary import Evidence
from services.intake.case.lifecycle.time_limits import Wait
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN, IS_PUBLIC
from services.intake.case.queries.own_reports import find_joined_in_secret
from services.intake.case.steps import urging
from services.intake.case.steps.publicity import PUBLIC_STATES, is_public, is_public_matter
from services.intake.case.store import reads
from services.intake.case.store.merged import count_households
from services.intake.case.store.repository import CaseStore, WaitStore
from services.intake.reference.meanings import list_meaning_keys
from services.intake.reference.public_categories import list_eligible, load_latest_list, load_public_meanings

MAX_OPEN, MAX_CLOSED = 300, 50
CLOSED_SHOWN_FOR = timedelta(days=30)

c = tables.cases.c
_LISTED = CaseStore.select().where(
    equals_any(c.category, "categories"), equals_any(c.state, sorted(PUBLIC_STATES)), IS_PUBLIC
)
# Both follow an index in its order, and end at their limit.
_OPEN = _LISTED.where(IS_OPEN).order_by(c.reported_at.desc(), c.case_id.desc())
_CLOSED = _LISTED.where(c.closed_at > sa.bindparam("since")).order_by(c.closed_at.desc())
_OWN_ENTRY = sa.text(
    "SELECT affected, from_case FROM case_supporter WHERE case_id = :case_id AND account_id = :account_id"
)


def list_matters(database: Database, query: ListPublicMatters) -> PublicMatters:
    """Return the public matters of a grid, a community or the district."""
    within: Condition = sa.true()
    if query.grid or query.community:
        within = c.grid == query.grid if query.grid else c.community == query.community
    with database.reading() as connection:
        now = cell_now(connection)
        categories = load_public_meanings(connection)
        params = {
            "categories": sorted(categories),
            "meanings": list_meaning_keys(categories),
            "since": now - CLOSED_SHOWN_FOR,
        }
        still_open = CaseStore.fetch(connection, _OPEN.where(within).limit(MAX_OPEN + 1), params)
        closed = CaseStore.fetch(connection, _CLOSED.where(within).limit(MAX_CLOSED), params)
        # A case may be closed between the two statements.
        cases = {each.case_id: each for each in (*still_open[:MAX_OPEN], *closed)}.values()
        items = _build_views(connection, list(cases), now)
    return PublicMatters(items=items, more=len(still_open) > MAX_OPEN)


def get_matter(database: Database, query: GetPublicMatter) -> PublicMatters:
    """Return a public matter, or the one that it was merged into. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        categories = load_public_meanings(connection)
        if case and is_public(case, categories) and (main_id := reads.find_main_id(connection, case)):
            case = reads.find_case(connection, main_id)
        if case is None or not is_public_matter(case, categories):
            raise NotFound
        items = _build_views(connection, [case], cell_now(connection))
    return PublicMatters(items=items)


def get_following(database: Database, principal: Principal, query: GetMatterFollowing) -> MatterFollowing:
    """Return the caller's relation to a public matter, such as following it. Raises: NotFound."""
    account = principal.account
    with database.reading() as connection:
        case = _load_public_case(connection, query.case_id)
        now = cell_now(connection)
        wait = WaitStore.find(connection, [case.case_id]).get(case.case_id)
        own = connection.execute(_OWN_ENTRY, {"case_id": case.case_id, "account_id": account}).one_or_none()
        if own is not None and case.case_id in find_joined_in_secret(connection, principal):
            own = None
    mine = case.is_reported_by(account)
    follows = mine or own is not None
    return MatterFollowing(
        mine=mine,
        affected=own is not None and own.affected,
        follows=follows,
        may_unfollow=own is not None and own.from_case == case.case_id,
        may_urge=urging.may_urge(case, wait, account, follows=follows, now=now),
        urged_today=account in case.work.list_urgers_on_day(now),
    )


def get_categories(database: Database, _query: GetPublicCategories) -> PublicCategories:
    """Return the list of public categories."""
    with database.reading() as connection:
        latest = load_latest_list(connection)
        eligible = list_eligible(connection)
    return PublicCategories(
        version=latest.version,
        categories=tuple(each.code for each in eligible if latest.includes(each)),
        eligible=tuple(each.code for each in eligible),
        dropped=latest.dropped,
        saved_at=latest.saved_at,
    )


def _load_public_case(connection: Connection, case_id: UUID) -> Case:
    case = reads.find_case(connection, case_id)
    if case is None or not is_public_matter(case, load_public_meanings(connection)):
        raise NotFound
    return case


def _build_views(connection: Connection, cases: Sequence[Case], now: datetime) -> tuple[PublicMatter, ...]:
    ids = [each.case_id for each in cases]
    waits = WaitStore.find(connection, ids)
    support = reads.load_support_by_case(connection, ids, None)
    households = count_households(connection, ids)
    return tuple(
        _build_view(
            each, waits.get(each.case_id), support[each.case_id].number, households[each.case_id], now
        )
        for each in cases
    )


def _build_view(
    case: Case, wait: Wait | None, supporters: int, households: int, now: datetime
) -> PublicMatter:
    photo = case.released_photo
    return PublicMatter(
        case_id=case.case_id,
        category=case.classification.category or "",
        community=case.place.community,
        grid=case.place.grid,
        building=case.place.building,
        state=case.state,
        lead=case.work.lead,
        reported_at=case.report.reported_at,
        closed_at=case.ending.closed_at,
        due_at=urging.get_deadline(case, wait).due_at,
        overdue=urging.is_overdue(case, wait, now),
        reports=supporters + 1,
        households=households,
        urged_at=case.work.urged_at,
        picture=None
        if photo is None
        else Evidence(media_id=photo.media_id, sha256=photo.sha256, kind=photo.kind),
    )


QUERIES = (
    answer_anyone(ListPublicMatters, list_matters),
    answer_anyone(GetPublicMatter, get_matter),
    answer(GetMatterFollowing, get_following),
    answer_anyone(GetPublicCategories, get_categories),
)
