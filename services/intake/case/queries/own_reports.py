"""The query for the cases that the caller has reported or supports."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.cursors import Cursors
from chassis.data.engine import Database
from chassis.data.sql import array_of, equals_any, fetch_values, inline, json_at, text_at
from chassis.principal import Principal, require_account_id
from chassis.processing.queries import answer
from contracts.intake.queries import ListOwnReports, ListWithheldCases
from contracts.intake.views.cases import JoinedReport, ListedReport, OwnReports
from services.intake.case.access.conditions import is_visible, select_joined_in_secret
from services.intake.case.access.disclosure import is_kept_from_session
from services.intake.case.model.expressions import IS_CONFIDENTIAL
from services.intake.case.model.tables import cases, supporters
from services.intake.case.store.repository import CaseStore
from services.visibility import get_visibility

_PAGE = 100
_REPORTED = """
WHERE (reporter_id = %(account)s OR submitter_id = %(account)s)
AND (%(reported_at)s::timestamptz IS NULL OR (reported_at, case_id) < (%(reported_at)s, %(case_id)s))
ORDER BY reported_at DESC, case_id DESC LIMIT %(limit)s
"""
_ACCOUNT = sa.func.unnest(sa.bindparam("accounts", type_=ARRAY(sa.Uuid))).column_valued("named")
_AS_PERSONS = sa.select(sa.func.jsonb_build_array(sa.func.jsonb_build_object(inline("person_id"), _ACCOUNT)))
# Somebody else's case in which one of the `accounts`, a parameter, is a party or the mediator.
NAMES_ANOTHER = sa.and_(
    cases.c.proceeding.is_not(None),
    equals_any(cases.c.reporter_id, "accounts").is_not(sa.true()),
    # In this form, the index `cases_by_named_person` finds them.
    json_at(cases.c.proceeding, "persons").bool_op("@>")(sa.any_(array_of(_AS_PERSONS))),
)
_MAIN = cases.alias("main")
_IS_UNSAFE = sa.or_(
    *(text_at(cases.c.proceeding, "mediation", each) == "true" for each in ("violence", "danger"))
)
_JOINED = sa.union_all(
    sa.select(
        supporters.c.case_id,
        _MAIN.c.number,
        supporters.c.since,
        sa.and_(supporters.c.from_case != supporters.c.case_id, IS_CONFIDENTIAL).label("confidential"),
    )
    .join_from(supporters, _MAIN, _MAIN.c.case_id == supporters.c.case_id)
    .join(cases, cases.c.case_id == supporters.c.from_case)
    .where(supporters.c.account_id == sa.bindparam("account")),
    sa.select(cases.c.case_id, cases.c.number, cases.c.reported_at, sa.false()).where(
        NAMES_ANOTHER, ~IS_CONFIDENTIAL, _IS_UNSAFE.is_not(sa.true())
    ),
).order_by(sa.desc("since"), "case_id")


class _Cursor(NamedTuple):
    """The sort key of the last report on a page."""

    reported_at: datetime
    case_id: UUID


_CURSORS = Cursors(_Cursor)


def list_own_reports(database: Database, principal: Principal, query: ListOwnReports) -> OwnReports:
    """Return a page of the caller's reports. Raises: Forbidden, MalformedCursor."""
    account = require_account_id(principal)
    behind = _CURSORS.decode(query.cursor)
    reported_at, case_id = behind or (None, None)
    params = {"account": account, "reported_at": reported_at, "case_id": case_id, "limit": _PAGE + 1}
    with database.reading() as connection:
        found = CaseStore.read(connection, _REPORTED, params)
        joined = (
            fetch_values(connection, JoinedReport, _JOINED, {"account": account, "accounts": [account]})
            if behind is None
            else ()
        )
        hidden = find_joined_in_secret(connection, principal)
    page, further = _CURSORS.page(found, _PAGE, lambda last: _Cursor(last.report.reported_at, last.case_id))
    return OwnReports(
        items=tuple(
            ListedReport(case_id=each.case_id, state=each.state, confidential=each.confidential)
            for each in page
            if not is_kept_from_session(principal, each)
        ),
        joined=tuple(each for each in joined if each.case_id not in hidden),
        next_cursor=further,
    )


def find_joined_in_secret(connection: Connection, principal: Principal) -> set[UUID]:
    """Return the ids of the cases into which reports that this session may not open were merged."""
    visibility = get_visibility(principal)
    return set(connection.scalars(select_joined_in_secret(visibility))) if visibility.is_limited else set()


def list_withheld_cases(
    database: Database, principal: Principal, _query: ListWithheldCases
) -> tuple[UUID, ...]:
    """Return the cases that the caller has reported or supports, but may not open in this session."""
    limited = get_visibility(principal)
    unlimited = msgspec.structs.replace(limited, secrets=None, secrets_after=None)
    withheld = sa.select(cases.c.case_id).where(is_visible(unlimited), is_visible(limited).is_not(sa.true()))
    with database.reading() as connection:
        return tuple(connection.scalars(withheld))


QUERIES = (answer(ListOwnReports, list_own_reports), answer(ListWithheldCases, list_withheld_cases))
