"""辖区: the places that each street office answers for, read from the tree."""

import sqlalchemy as sa
from sqlalchemy import Connection

# A place that has been merged into another belongs to the area of its heir.
_AREAS = sa.text("""
SELECT office.code, array_agg(part.code ORDER BY part.tier <> 'street', part.code)
FROM department AS office
CROSS JOIN jsonb_array_elements_text(office.remit -> 'places') AS named (code)
JOIN place AS street ON street.code = named.code AND street.tier = 'street' AND street.valid_to IS NULL
CROSS JOIN LATERAL (
    SELECT street.code, street.tier
    UNION ALL SELECT code, tier FROM place WHERE parent = street.code AND successors = '[]'
) AS part
WHERE office.remit ->> 'kind' = 'street' AND NOT office.removed
GROUP BY office.code
""")


def load_areas(connection: Connection) -> dict[str, tuple[str, ...]]:
    """Return each street office's street, followed by its communities. A dissolved street has no area."""
    return {office: tuple(places) for office, places in connection.execute(_AREAS)}
