"""Counts the households behind the cases of a period; many households may report one failure."""

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Query, inline, text_at
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases
from services.intake.case.store.merged import HOUSEHOLD
from services.intake.figures import models as figures
from services.intake.figures.reads import IS_IN_PERIOD, UNCLASSIFIED, Period
from services.intake.figures.tally import NO_PLACE, Scope
from services.intake.reference.regrouping import Regrouping


def _select_counts(places: Regrouping) -> Query:
    """Select the number of households by scope and group, for the days from `since` up to `until`.

    A merged report counts in its own community, and for the category of its main case.
    """
    c = cases.c
    figure = figures.cases.c
    main = figures.cases.alias("main")
    community = places.build_community(figure.grid, figure.community).label("community")
    first = (
        sa.select(HOUSEHOLD.label("household"), community, c.case_id.label("main_id"), c.master_id)
        .join_from(figures.cases, cases, c.case_id == figure.case_id)
        .where(IS_IN_PERIOD, c.incident_id.is_distinct_from(c.case_id), c.rescue_of.is_(None))
        .cte("reports", recursive=True)
    )
    # The limit makes PostgreSQL look each main case up. For a join it would read the cases of all years.
    found = sa.select(c.case_id, c.master_id).where(c.case_id == first.c.master_id).limit(inline(1)).lateral()
    above = sa.select(first.c.household, first.c.community, found).join_from(first, found, sa.true())
    reports = first.union_all(above.where(first.c.master_id.is_not(None)))
    codes = {
        Scope.COMMUNITY: reports.c.community,
        Scope.CATEGORY: sa.func.coalesce(main.c.category, inline(UNCLASSIFIED)),
    }
    rows = (sa.select(inline(scope).label("scope"), code.label("code")) for scope, code in codes.items())
    groups = sa.union_all(*(each.correlate(reports, main) for each in rows)).lateral("groups")
    return (
        sa.select(groups, sa.func.count(reports.c.household.collate("C").distinct()))
        .select_from(reports.join(main, main.c.case_id == reports.c.main_id).join(groups, sa.true()))
        .where(reports.c.master_id.is_(None))
        .where(text_at(main.c.tally, "state") != inline(State.CANCELLED))
        .group_by(groups.c.scope, groups.c.code)
    )


def count_households(
    connection: Connection, period: Period, places: Regrouping
) -> dict[Scope, dict[str, int]]:
    """Return how many different households reported in a period, by community and by category."""
    found: dict[Scope, dict[str, int]] = {scope: {} for scope in Scope}
    for scope, group, number in connection.execute(_select_counts(places), period._asdict()):
        if (scope, group) != (Scope.COMMUNITY, NO_PLACE):
            found[Scope(scope)][group] = number
    return found
