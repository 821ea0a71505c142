"""Finds the messages that would tell an unconfirmed number of a confidential report."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import ARRAY

from chassis.data.sql import Expression, inline
from services.notify.message.repository import circles, messages, subjects
from services.notify.texts.templates import Template

SecretsSince = dict[tuple[UUID, UUID], datetime | None]


def build_confidential_since(message: sa.FromClause) -> Expression:
    """Build the subquery for the time of the confidential report behind a message; NULL if there is none.

    A case counts as confidential unless it is known not to be, and as very old if its time is unknown.

    A person whose confidential report was merged becomes a supporter of the main case. Notify does not record
    which main case that is, so it assumes that the report is behind every case that the person supports.
    """
    merged = messages.alias("merged")
    is_supporter = sa.exists().where(
        circles.c.case_id == message.c.case_id,
        circles.c.supporters.contains(sa.func.to_jsonb(message.c.person)),
    )
    own = sa.select(message.c.case_id).where(message.c.number != inline("")).correlate(message)
    of_merged = sa.select(merged.c.case_id).where(
        merged.c.person == message.c.person,
        merged.c.template == inline(Template.MERGED),
        is_supporter.correlate(message),
    )
    reports = sa.union_all(own, of_merged.correlate(message)).subquery("reports")
    return (
        sa.select(sa.func.min(sa.func.coalesce(subjects.c.reported_at, inline("epoch"))))
        .select_from(reports.outerjoin(subjects, subjects.c.case_id == reports.c.case_id))
        .where(subjects.c.confidential.is_not(sa.false()))
        .scalar_subquery()
    )


_ASKED = (
    sa.func.unnest(
        sa.bindparam("persons", type_=ARRAY(sa.UUID)),
        sa.bindparam("cases", type_=ARRAY(sa.UUID)),
        sa.bindparam("numbers", type_=ARRAY(sa.Text)),
    )
    .table_valued("person", "case_id", "number")
    .render_derived(name="asked")
)
_OF_EACH = sa.select(_ASKED.c.person, _ASKED.c.case_id, build_confidential_since(_ASKED))


def load_confidential_since(
    connection: Connection, asked: Collection[tuple[UUID, UUID, str]]
) -> SecretsSince:
    """Return, by person and case, when the confidential report behind each message was made.

    `asked` has the person, the case id and the case number of each message.
    """
    if not asked:
        return {}
    persons, cases, numbers = map(list, zip(*asked, strict=True))
    rows = connection.execute(_OF_EACH, {"persons": persons, "cases": cases, "numbers": numbers})
    return {(person, case_id): since for person, case_id, since in rows}
