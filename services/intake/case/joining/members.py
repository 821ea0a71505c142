"""The reports that an incident's main case lists. There may be thousands, so it has only the latest."""

from uuid import UUID

from sqlalchemy import Connection

from chassis.data import direct
from services.intake.case.case import Case
from services.intake.case.repository import CaseStore

_MEMBER_COLUMNS = (
    "c.case_id, c.master_id, c.community, c.grid, c.building, c.household, c.reporter_id, c.reported_by, "
    "c.reported_at, c.interests, c.rescue_of"
)
# Defines `members`: the reports merged into the case `%(main_id)s`, directly or through others.
MEMBERS = f"""
WITH RECURSIVE members AS (
    SELECT {_MEMBER_COLUMNS} FROM cases AS c WHERE c.master_id = %(main_id)s
    UNION ALL
    SELECT {_MEMBER_COLUMNS} FROM cases AS c JOIN members ON c.master_id = members.case_id
)
"""  # noqa: S608 - constants
# What tells households apart, for a row of `cases` or `members` named `c`. Staff report for many homes.
HOUSEHOLD = """coalesce(
    c.household,
    CASE WHEN c.reported_by = 'resident' OR (
        c.reported_by IN ('hotline', 'clerk') AND c.interests -> 'reporter_roles' -> 0 IS NULL
    ) THEN c.reporter_id::text END,
    c.case_id::text
)"""
_LATEST = """
WHERE case_id IN (
    SELECT case_id FROM cases WHERE master_id = %(main_id)s ORDER BY aside_at DESC, case_id LIMIT 50
) AND NOT (%(for_department)s AND (
    SELECT bool_or(t.detail ? 'guest') AND NOT bool_or(t.role = 'dispatcher')
    FROM case_timeline AS t WHERE t.case_id = cases.case_id
)) ORDER BY aside_at, case_id
"""
_COUNT = f"{MEMBERS} SELECT count(*) FROM members"  # noqa: S608 - constants


def latest_members(connection: Connection, main_id: UUID, *, for_department: bool) -> list[Case]:
    """Return the latest reports; a department gets none of a guest that no dispatcher has handled."""
    return CaseStore.read(connection, _LATEST, {"main_id": main_id, "for_department": for_department})


def count_members(connection: Connection, main_id: UUID) -> int:
    """Return how many reports have joined."""
    ((count,),) = direct.rows(connection, _COUNT, {"main_id": main_id})
    return int(count)
