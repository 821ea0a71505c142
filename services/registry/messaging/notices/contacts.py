"""Looks up people's phone numbers and addresses, and the channels that reach them."""

from collections import defaultdict
from collections.abc import Collection
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.registry.events import Reach
from services.registry.messaging.delivery.contact_repository import iter_contacts
from services.registry.messaging.delivery.message import Channel
from services.registry.residents.people.caller import SIGNED_IN
from services.registry.residents.people.caller_repository import Callers
from services.registry.residents.people.repository import PersonStore

# The persons whose channels differ from those last published to notify.
_CHANGED = sa.text("""
WITH own AS (
    SELECT person_id, 'sms' AS channel FROM person WHERE phone IS NOT NULL AND died_on IS NULL
    UNION ALL SELECT caller_id, 'sms' FROM noted_caller WHERE guest_index IS NOT NULL AND noted_by = :guest
    UNION ALL
    SELECT account_id, channel FROM contact LEFT JOIN account USING (account_id)
    LEFT JOIN person ON person_id = account_id WHERE closed_at IS NULL AND died_on IS NULL
), present AS (
    SELECT person_id, jsonb_agg(DISTINCT channel ORDER BY channel) AS channels FROM (
        SELECT person_id, channel FROM own
        UNION ALL SELECT person_id, 'webhook' FROM own WHERE channel IN ('sms', 'email')
    ) AS contacts WHERE channel = ANY(:channels) GROUP BY person_id
)
SELECT person_id, coalesce(reach.version, 0) + 1, coalesce(present.channels, '[]')
FROM present FULL JOIN reach USING (person_id)
WHERE coalesce(present.channels, '[]') <> coalesce(reach.channels, '[]')
LIMIT :limit
""")
_SAVE_REACH = sa.text("""
INSERT INTO reach (person_id, version, channels)
SELECT person_id, version, channels
FROM json_to_recordset(CAST(:rows AS json)) AS told (person_id uuid, version integer, channels jsonb)
ON CONFLICT (person_id) DO UPDATE SET version = EXCLUDED.version, channels = EXCLUDED.channels
""")
_ALONE = sa.text("SELECT pg_try_advisory_xact_lock(:key)")
_ANYBODY = sa.text("SELECT EXISTS (SELECT FROM reach)")
_LOCK_KEY = 0x51_71_A0_20


def load_contacts(connection: Connection, person_ids: Collection[UUID]) -> dict[UUID, dict[Channel, str]]:
    """Return each person's address by channel, leaving out those who have died."""
    found: dict[UUID, dict[Channel, str]] = defaultdict(dict)
    for account_id, channel, address in iter_contacts(connection, person_ids):
        found[account_id][channel] = address
        if channel is Channel.EMAIL:
            found[account_id][Channel.WEBHOOK] = f"mailto:{address}"
    for person_id, person in PersonStore.find(connection, person_ids).items():
        if person.died_on is not None:
            found.pop(person_id, None)
        elif person.phone is not None:
            found[person_id] |= {Channel.SMS: person.phone, Channel.WEBHOOK: f"tel:{person.phone}"}
    for guest_id, guest in Callers.find(connection, set(person_ids) - found.keys()).items():
        if guest.noted_by == SIGNED_IN:
            found[guest_id] = {Channel.SMS: guest.phone, Channel.WEBHOOK: f"tel:{guest.phone}"}
    return found


def record_reach_changes(
    connection: Connection, channels: Collection[Channel], *, limit: int
) -> tuple[Reach, ...]:
    """Record and return up to `limit` changes in the channels on which people can be reached.

    The result is empty while another process is doing the same.
    """
    if not connection.scalar(_ALONE, {"key": _LOCK_KEY}):
        return ()
    if not channels and not connection.scalar(_ANYBODY):
        return ()
    params = {"channels": [each.value for each in channels], "guest": SIGNED_IN, "limit": limit}
    rows = connection.execute(_CHANGED, params)
    found = tuple(
        Reach(person_id=row[0], version=row[1], channels=msgspec.convert(row[2], tuple[Channel, ...]))
        for row in rows
    )
    if found:
        connection.execute(_SAVE_REACH, {"rows": msgspec.json.encode(found).decode()})
    return found
