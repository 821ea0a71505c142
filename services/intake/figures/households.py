"""The households behind the cases of a period: one failure is one case, however many homes report it."""

from sqlalchemy import Connection

from chassis.data import direct
from services.intake.case.joining.members import HOUSEHOLD
from services.intake.figures.reads import UNCLASSIFIED, Period
from services.intake.figures.tally import NO_PLACE, WHOLE_DISTRICT, Scope

# A merged report counts in its own community, and for the category and the lead of its main case.
_COUNTS = f"""
WITH RECURSIVE reports AS (
    SELECT {HOUSEHOLD} AS household, f.community, c.case_id AS main_id, c.master_id
    FROM figure_case AS f JOIN cases AS c USING (case_id)
    WHERE f.day >= %(since)s AND f.day < %(until)s
    AND c.incident_id IS DISTINCT FROM c.case_id AND c.rescue_of IS NULL
    UNION ALL
    SELECT r.household, r.community, c.case_id, c.master_id
    FROM reports AS r JOIN cases AS c ON c.case_id = r.master_id
)
SELECT g.scope, g.code, count(DISTINCT r.household COLLATE "C")
FROM reports AS r JOIN figure_case AS main ON main.case_id = r.main_id, LATERAL (VALUES
    ('district', '{WHOLE_DISTRICT}'), ('community', r.community),
    ('category', coalesce(main.category, '{UNCLASSIFIED}')), ('department', main.department)
) AS g (scope, code)
WHERE r.master_id IS NULL AND main.tally ->> 'state' <> 'cancelled' AND g.code IS NOT NULL
GROUP BY 1, 2
"""  # noqa: S608 - constants


def count_households(connection: Connection, period: Period) -> dict[Scope, dict[str, int]]:
    """Return how many different households reported in a period, by scope and group."""
    found: dict[Scope, dict[str, int]] = {scope: {} for scope in Scope}
    for scope, group, number in direct.rows(connection, _COUNTS, period._asdict()):
        if (scope, group) != (Scope.COMMUNITY, NO_PLACE):
            found[Scope(scope)][group] = number
    return found
