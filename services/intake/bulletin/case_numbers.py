"""Keeps the numbers of private matters out of a bulletin."""

from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.sql import equals_any
from contracts.intake.views.bulletin import Bulletin, BulletinPlace, BulletinProblem
from services.intake.case.model.expressions import IS_PRIVATE
from services.intake.case.model.tables import cases
from services.intake.recurring.eligibility import load_eligibility_params

_PRIVATE = sa.select(cases.c.case_id).where(
    equals_any(cases.c.case_id, "ids"), sa.or_(IS_PRIVATE, equals_any(cases.c.category, "care"))
)


def find_private(connection: Connection, case_ids: Collection[UUID]) -> set[UUID]:
    """Return the ids of the given cases that are private, or about the care of a person."""
    care = load_eligibility_params(connection, is_centre=False)["care"]
    return set(connection.scalars(_PRIVATE, {"ids": list(case_ids), "care": care}))


def drop_private(connection: Connection, stored: Bulletin) -> Bulletin:
    """Return a stored bulletin without its references to cases that have since become private.

    The counts stay as they were stored.
    """
    cited = [each.example for each in (*stored.estates, *stored.villages)]
    cited += [each.example for each in stored.problems]
    cited += [case for row in stored.overdue.rows for case in row.cases]
    private = find_private(connection, {each.case_id for each in cited if each})

    def drop_examples[Row: (BulletinPlace, BulletinProblem)](rows: tuple[Row, ...]) -> tuple[Row, ...]:
        return tuple(
            replace(each, example=None) if each.example and each.example.case_id in private else each
            for each in rows
        )

    overdue = tuple(
        replace(row, cases=tuple(each for each in row.cases if each.case_id not in private))
        for row in stored.overdue.rows
    )
    return replace(
        stored,
        estates=drop_examples(stored.estates),
        villages=drop_examples(stored.villages),
        problems=drop_examples(stored.problems),
        overdue=replace(stored.overdue, rows=overdue),
    )
