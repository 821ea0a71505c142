"""Every street has an office."""

from alembic import op

revision = "0111"
down_revision = "0110"

# A street has one already if an office works in it or a department is named after it. If street offices
# lead any category, a new one would get cases unasked, so the district adds them itself, by a list of units.
OFFICES = """
WITH lacking AS (
    SELECT code,
        left(regexp_replace(name_zh, '(?<=街道)(办事处|办)$|(?<=[镇乡])(人民)?政府$', ''), 56) AS name
    FROM place WHERE tier = 'street' AND valid_to IS NULL
), streets AS (
    SELECT code, name || CASE WHEN name ~ '[镇乡]$' THEN '人民政府' ELSE '办事处' END AS name,
           row_number() OVER (ORDER BY code) AS rank
    FROM lacking WHERE NOT EXISTS (
        SELECT FROM department AS d WHERE NOT removed AND (
            regexp_replace(d.name_zh, '(办事处|办|人民政府|政府)$', '') LIKE '%' || lacking.name
            OR remit ->> 'kind' = 'street' AND remit -> 'places' ?| ARRAY(
                SELECT code FROM place WHERE lacking.code IN (code, parent))
        )
    )
    AND NOT EXISTS (SELECT FROM category WHERE street_leads)
    AND NOT EXISTS (
        SELECT FROM reference_version WHERE number IS NULL AND definition -> 'street_leads' = 'true')
), free AS (
    SELECT code, row_number() OVER (ORDER BY n) AS rank
    FROM generate_series(0, 675) AS n, concat('JD', chr(65 + n / 26), chr(65 + mod(n, 26))) AS code
    WHERE code NOT IN (SELECT code FROM department)
), added AS (
    INSERT INTO department (code, name_zh, name_en, former, browser_only, remit, emitted)
    SELECT free.code, name, name, '', true, jsonb_build_object(
        'kind', 'street', 'supervisor', 'DDC', 'places', ARRAY[streets.code], 'categories', '[]'::jsonb), 1
    FROM streets JOIN free USING (rank)
    RETURNING *, gen_random_uuid() AS id, 'registry.department.defined.v1' AS type,
        concat_ws(':', 'department', code) AS subject
)
INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body)
SELECT id, 'qiaotou.events', type, 'events', subject, type, convert_to(jsonb_strip_nulls(jsonb_build_object(
    'specversion', '1.0', 'id', id, 'source', 'registry', 'type', type, 'subject', subject,
    'time', cell_now(), 'sequence', 1, 'orderingkey', subject, 'correlationid', id,
    'epoch', (SELECT nullif(epoch, 1) FROM source_epoch WHERE source = 'registry'),
    'data', jsonb_build_object(
        'code', code, 'name_zh', name_zh, 'name_en', name_en, 'former', former, 'browser_only', true,
        'remit', remit)
))::text, 'UTF8')
FROM added ORDER BY code
"""


def upgrade() -> None:
    """Give the stored streets their offices where that changes no routing, and publish them."""
    op.execute(OFFICES)
