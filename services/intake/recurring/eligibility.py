"""The cases that count for recurring problems and hot places."""

import re

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import equals_any, has_key, inline, is_one_of, text_at
from contracts.categories import Flag
from services.intake.case.model.expressions import IS_CONFIDENTIAL, has_flag, is_private_kind
from services.intake.case.model.states import By, State
from services.intake.case.model.tables import cases
from services.intake.reference.meanings import has_meaning, index_meanings, list_meaning_keys
from services.intake.reference.repository import CategoryStore

_IS_CENTRE = sa.bindparam("centre", type_=sa.Boolean)
# The community reads these like any repair, but they are about a person and not about a place.
_CARE = re.compile("关爱|关怀|救助|精神|传染")


def _select_eligible() -> sa.Subquery:
    """Select the cases that count. `load_eligibility_params` returns the parameters.

    A merged report counts, with the category of its main case. Cases from resolutions and watches do not
    count, because they are not reports. A case with a narrower audience counts only for the centre, and only
    if it is merely waiting for its category.

    A private category counts only for the centre, and only if its flag says that many households share its
    matters; such a case `is_private`. Cases about things in public places are grouped `by_grid`, and all
    others only by a named place. Both the case's traits and today's must allow either.
    """
    c = cases.c
    other = cases.alias("other")
    # The limit makes PostgreSQL look each main case up. For a join it would read the cases of all years.
    main = (
        sa.select(
            other.c.category, other.c.category_procedure, other.c.stated_traits, other.c.confidential_by
        )
        .where(c.master_id.is_not(None), other.c.case_id == c.master_id)
        .correlate(cases)
        .limit(inline(1))
        .lateral("main")
    )
    category = sa.func.coalesce(main.c.category, c.category)
    traits = sa.case((main.c.category.is_not(None), main.c.stated_traits), else_=c.stated_traits)
    meaning = text_at(traits, "meaning")
    by_name = has_flag(Flag.GROUPED_BY_NAME, traits)
    by_grid = sa.and_(has_meaning(category, meaning, "by_grid"), has_flag(Flag.PUBLISHABLE, traits), ~by_name)
    is_private = sa.or_(
        is_private_kind(c.category_procedure, c.stated_traits),
        is_private_kind(main.c.category_procedure, main.c.stated_traits),
        equals_any(category, "care").is_(True),
    )
    only_lacks_category = sa.and_(
        has_key(c.privacy, inline("unread")), ~sa.or_(c.danger, has_key(c.privacy, inline("inherited")))
    )
    # Under another meaning of its code, a case would give its problem the wrong name.
    is_current = sa.or_(category.is_(None), has_meaning(category, meaning, "current"))
    return (
        sa.select(c.case_id, c.text, c.grid, c.community, c.building, c.reported_at, c.closed_at, c.aside_at)
        .add_columns(c.reporter_id, c.reported_by, c.address, c.mention, category.label("category"))
        .add_columns(by_grid.label("by_grid"), is_private.label("is_private"))
        .outerjoin_from(cases, main, sa.true())
        .where(
            ~IS_CONFIDENTIAL,
            main.c.confidential_by.is_(None),
            ~is_one_of(c.state, (State.CANCELLED, State.REFUSED)),
            ~is_one_of(c.reported_by, (By.GOVERNANCE, By.SYSTEM)),
            sa.or_(c.audience.is_(None), sa.and_(_IS_CENTRE, only_lacks_category)),
            sa.or_(~is_private, sa.and_(_IS_CENTRE, by_name, has_meaning(category, meaning, "by_name"))),
            is_current,
        )
        .subquery("eligible")
    )


ELIGIBLE = _select_eligible()


def load_eligibility_params(connection: Connection, *, is_centre: bool) -> dict[str, object]:
    """Return the parameters of statements that use `ELIGIBLE`."""
    known = CategoryStore.read(connection, "", {})
    by_name = [each for each in known if each.traits.has(Flag.GROUPED_BY_NAME)]
    by_grid = [each for each in known if each.may_be_public and not each.traits.has(Flag.GROUPED_BY_NAME)]
    return {
        "centre": is_centre,
        "current": list_meaning_keys(index_meanings(known)),
        "by_grid": list_meaning_keys(index_meanings(by_grid)),
        "by_name": list_meaning_keys(index_meanings(by_name)),
        "care": [each.code for each in known if not each.may_be_public and _CARE.search(each.name)],
    }
