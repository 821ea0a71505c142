"""Counts disputes, backlog petitions and applications. Matters are counted, never persons."""

from datetime import datetime

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.data.sql import Condition, Query, fetch_values, inline, is_one_of, text_at
from chassis.local_time import get_day_start
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.categories import Flag
from contracts.intake.queries import GetProcedureCounts
from contracts.intake.views.review import ProcedureCounts
from contracts.procedures import AGREEMENTS, CENTRE, Finding, Procedure
from services.intake.case.model.expressions import IS_CONFIDENTIAL, PROCEDURE, has_flag
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases
from services.intake.figures.reads import parse_period
from services.intake.reference.regrouping import load_regrouping
from services.visibility import get_visibility

c = cases.c


def _select_matters(*, since: datetime, until: datetime, is_there: Condition | None) -> sa.Subquery:
    """Select the facts that are counted, for each case of a period."""
    # A petition that was later merged or refused has still been made.
    origin = (
        sa.select(sa.cast(text_at(c.proceeding, "petition", "origin_case_id"), sa.Uuid).label("case_id"))
        .where(c.proceeding.is_not(None), c.reported_at >= since)
        .distinct()
        .subquery("origin")
    )
    is_concluded = is_one_of(c.state, (State.ANSWERED, State.CHECKED, State.CLOSED, State.ARCHIVED))
    is_no_review = text_at(c.proceeding, "petition", "review_of").is_(None)
    matters = (
        sa.select(
            PROCEDURE.label("procedure"),
            sa.and_(has_flag(Flag.BACKLOG), is_no_review).label("backlog"),
            is_one_of(c.state, (State.CLOSED, State.ARCHIVED)).label("closed"),
            sa.case((is_concluded, text_at(c.proceeding, "conclusion", "finding"))).label("finding"),
            (text_at(c.proceeding, "mediation", "kept") == inline("true")).label("kept"),
            origin.c.case_id.is_not(None).label("petitioned"),
        )
        .outerjoin_from(cases, origin, origin.c.case_id == c.case_id)
        .where(c.reported_at >= since, c.reported_at < until)
        .where(~is_one_of(c.state, (State.MERGED, State.CANCELLED)))
    )
    if is_there is not None:
        matters = matters.where(is_there, ~IS_CONFIDENTIAL)
    return matters.subquery("matter")


def _select_counts(matters: sa.Subquery) -> Query:
    """Select each field of `ProcedureCounts`."""
    matter = matters.c
    dispute = matter.procedure == inline(Procedure.DISPUTE)
    application = matter.procedure == inline(Procedure.APPLICATION)
    settled = (dispute, matter.closed, is_one_of(matter.finding, AGREEMENTS))
    counted = {
        "disputes": (dispute,),
        "disputes_settled": settled,
        "agreements_kept": (*settled, matter.kept),
        "became_petitions": (dispute, matter.petitioned),
        "backlog": (matter.backlog,),
        "backlog_closed": (matter.backlog, matter.closed),
        "applications": (application,),
        "applications_approved": (application, matter.finding == inline(Finding.APPROVED)),
    }
    counts = (sa.func.count().filter(*terms).label(name) for name, terms in counted.items())
    return sa.select(*counts).select_from(matters)


def get_procedure_counts(
    database: Database, principal: Principal, query: GetProcedureCounts
) -> ProcedureCounts:
    """Return the counts of the district or of a community as it is today.

    Raises: Forbidden, Invalid.
    """
    visibility = get_visibility(principal)
    community = query.community
    if not (visibility.district or (community is not None and community == visibility.community)):
        raise Forbidden
    since, until = map(get_day_start, parse_period(query.since, query.until))
    with database.reading() as connection:
        is_there = None if community is None else load_regrouping(connection).counts_for(c.case_id, community)
        counted = _select_counts(_select_matters(since=since, until=until, is_there=is_there))
        (counts,) = fetch_values(connection, ProcedureCounts, counted)
    # With a short period, a community could tell which of its residents has petitioned.
    return counts if community is None or principal.has(*CENTRE) else replace(counts, became_petitions=None)


QUERIES = (answer(GetProcedureCounts, get_procedure_counts),)
