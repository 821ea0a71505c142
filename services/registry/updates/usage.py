"""Finds out whether a person whom an update has added can be removed again without loss.

The caller has locked the person, so that no other service can name them meanwhile.
"""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

_IS_IN_USE = sa.text("""
SELECT EXISTS (SELECT FROM account WHERE account_id = :id)
    OR EXISTS (SELECT FROM person WHERE person_id = :id AND is_named_elsewhere)
    OR EXISTS (SELECT FROM roll_elector WHERE person_id = :id)
    OR EXISTS (SELECT FROM roll_ruling WHERE person_id = :id)
    OR (SELECT count(*) FROM ownership WHERE person_id = :id) > :own_ownerships
    OR (:own_ownerships > 0 AND EXISTS (SELECT FROM residence WHERE person_id = :id))
    OR EXISTS (SELECT FROM commitment WHERE person_id = :id)
    OR EXISTS (SELECT FROM diary_entry WHERE person_id = :id)
    OR EXISTS (SELECT FROM diary_version WHERE person_id = :id)
    OR EXISTS (SELECT FROM canvass_target WHERE person_id = :id AND (is_done OR is_not_home))
    OR EXISTS (SELECT FROM data_request WHERE person_id = :id)
    OR EXISTS (SELECT FROM phone_change WHERE person_id = :id)
    OR EXISTS (SELECT FROM party_offer WHERE person_id = :id)
    OR EXISTS (SELECT FROM team_member WHERE person_id = :id)
    OR EXISTS (SELECT FROM volunteer_service WHERE person_id = :id)
    OR (SELECT count(*) FROM register_update WHERE person_id = :id) > :own_updates
    OR (SELECT count(*) FROM person_correction WHERE person_id = :id) > :own_corrections
""")


def is_newcomer_in_use(connection: Connection, person_id: UUID, *, has_tenure: bool) -> bool:
    """Return whether anything but their arrival names a person. Setting the tenure was one correction."""
    own = {"own_updates": 1, "own_ownerships": 0, "own_corrections": int(has_tenure)}
    return bool(connection.scalar(_IS_IN_USE, {"id": person_id, **own}))


def is_owner_in_use(connection: Connection, person_id: UUID) -> bool:
    """Return whether anything but one ownership names a person."""
    own = {"own_updates": 0, "own_ownerships": 1, "own_corrections": 0}
    return bool(connection.scalar(_IS_IN_USE, {"id": person_id, **own}))
