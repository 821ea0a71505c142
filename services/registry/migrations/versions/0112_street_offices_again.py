"""Dispatch learns which of the stored departments are street offices."""

from alembic import op

revision = "0112"
down_revision = "0111"

OFFICES = """
WITH offices AS (
    UPDATE department SET emitted = emitted + 1 WHERE remit ->> 'kind' = 'street'
    RETURNING *, gen_random_uuid() AS id, 'registry.department.defined.v1' AS type,
        concat_ws(':', 'department', code) AS subject
)
INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body)
SELECT id, 'qiaotou.events', type, 'events', subject, type, convert_to(jsonb_strip_nulls(jsonb_build_object(
    'specversion', '1.0', 'id', id, 'source', 'registry', 'type', type, 'subject', subject,
    'time', cell_now(), 'sequence', emitted, 'orderingkey', subject, 'correlationid', id,
    'epoch', (SELECT nullif(epoch, 1) FROM source_epoch WHERE source = 'registry'),
    'data', jsonb_build_object(
        'code', code, 'name_zh', name_zh, 'name_en', name_en, 'former', former, 'removed', removed,
        'browser_only', browser_only, 'remit', remit, 'number', number)
))::text, 'UTF8')
FROM offices ORDER BY code
"""


def upgrade() -> None:
    """Publish the street offices again, since dispatch has kept only their supervisors."""
    op.execute(OFFICES)
