"""Streets and towns are a level of the tree of places."""

from alembic import op

revision = "0109"
down_revision = "0108"

# The rows have passed a stricter check, so none is scanned.
TIERS = """
ALTER TABLE place DROP CONSTRAINT place_tier, ADD CONSTRAINT place_tier
    CHECK (tier IN ('district', 'street', 'community', 'grid', 'building', 'doorway', 'household')) NOT VALID
"""
# Every label in use, in the past or in a plan. A street office of that name that goes on becomes the street.
# The others are numbered in the order of their communities, and have ended if no community is left in them.
STREETS = """
CREATE TEMPORARY TABLE labelled_street ON COMMIT DROP AS
WITH today AS (SELECT (cell_now() AT TIME ZONE 'Asia/Shanghai')::date AS day), labels AS (
    SELECT street AS name, code, coalesce(valid_to > day, true) AS is_used FROM place, today
    WHERE tier = 'community' AND NOT street_office
    UNION ALL
    SELECT definition ->> 'street', code, number IS NULL FROM reference_version
    WHERE kind = 'place' AND definition -> 'street_office' IS DISTINCT FROM 'true'
), streets AS (
    SELECT name, min(code) AS first, bool_or(is_used) AS is_used, (
        SELECT min(code) FROM place WHERE street_office AND valid_to IS NULL
        AND name_zh IN (name, name || '办事处', name || '办', name || '人民政府')
    ) AS office FROM labels WHERE name IS NOT NULL GROUP BY name
), taken AS (
    SELECT code FROM place UNION SELECT code FROM removed_place UNION SELECT code FROM reference_version
    UNION SELECT jsonb_array_elements(plan -> 'founded') ->> 'code' FROM reorganisation
), free AS (
    SELECT code, row_number() OVER (ORDER BY n) AS rank
    FROM generate_series(1, 9999) AS n, concat('s', to_char(n, 'FM9900')) AS code
    WHERE code NOT IN (SELECT code FROM taken)
)
SELECT name, coalesce(office, free.code) AS code, office IS NULL AS is_new,
       CASE WHEN NOT is_used THEN day END AS valid_to
FROM (SELECT *, row_number() OVER (ORDER BY office IS NOT NULL, first, name) AS rank FROM streets) AS ranked
JOIN free USING (rank), today
"""
ADD_STREETS = """
INSERT INTO place (code, tier, parent, name_zh, name_en, fictional, valid_from, valid_to, emitted)
SELECT new.code, 'street', district.code, name, name, false, district.valid_from, new.valid_to, 1
FROM labelled_street AS new, place AS district WHERE is_new AND district.tier = 'district'
"""
ANNOUNCED = "CREATE TEMPORARY TABLE announced (code text) ON COMMIT DROP"
NEW_EVENTS = """
CREATE TEMPORARY TABLE new_event (kind text, code text, sequence int, rank int, data jsonb) ON COMMIT DROP
"""
# These count their next event in `emitted`, and leave their codes in `announced`.
OFFICES = """
WITH changed AS (
    UPDATE place SET tier = 'street', emitted = emitted + 1,
        name_zh = coalesce((SELECT name FROM labelled_street AS own WHERE own.code = place.code), name_zh)
    WHERE street_office RETURNING code
)
INSERT INTO announced SELECT code FROM changed UNION SELECT code FROM labelled_street
"""
COMMUNITIES = """
WITH changed AS (
    UPDATE place SET parent = above.code, emitted = place.emitted + 1, parent_since = CASE
        WHEN coalesce(place.parent_since, place.valid_from) < above.valid_from THEN above.valid_from
        ELSE place.parent_since END
    FROM labelled_street AS label JOIN place AS above USING (code)
    WHERE place.tier = 'community' AND place.street = label.name RETURNING place.code
)
INSERT INTO announced SELECT code FROM changed
"""
VERSIONS = """
UPDATE reference_version AS version SET definition = definition - 'street' - 'street_office' || CASE
    WHEN definition -> 'street_office' = 'true' THEN jsonb_build_object('tier', 'street', 'name_zh', coalesce(
        (SELECT name FROM labelled_street AS own WHERE own.code = version.code), definition ->> 'name_zh'))
    ELSE coalesce((
        SELECT jsonb_build_object('parent', code, 'parent_since', CASE
            WHEN coalesce(definition ->> 'parent_since', definition ->> 'valid_from')::date < above.valid_from
            THEN to_jsonb(above.valid_from) ELSE definition -> 'parent_since' END)
        FROM labelled_street JOIN place AS above USING (code) WHERE name = definition ->> 'street'
    ), '{}') END
WHERE kind = 'place' AND definition ?| ARRAY['street', 'street_office']
"""
# A street office that has all of a street's communities names the street instead.
NAME_STREETS = """
CREATE FUNCTION pg_temp.name_streets(remit jsonb) RETURNS jsonb LANGUAGE sql STABLE AS $$
WITH whole AS (
    SELECT parent FROM place WHERE valid_to IS NULL AND parent IN (SELECT code FROM labelled_street)
    GROUP BY parent HAVING bool_and(remit -> 'places' ? code)
)
SELECT jsonb_set(remit, '{places}', coalesce(jsonb_agg(DISTINCT coalesce(whole.parent, named)), '[]'))
FROM jsonb_array_elements_text(remit -> 'places') AS named
LEFT JOIN place ON code = named LEFT JOIN whole USING (parent)
$$
"""
REMITS = """
WITH changed AS (
    UPDATE department SET remit = pg_temp.name_streets(remit), emitted = emitted + 1
    WHERE remit ->> 'kind' = 'street' AND NOT pg_temp.name_streets(remit) @> remit RETURNING *
)
INSERT INTO new_event SELECT 'department', code, emitted, 2, jsonb_strip_nulls(jsonb_build_object(
    'code', code, 'name_zh', name_zh, 'name_en', name_en, 'former', former, 'removed', nullif(removed, false),
    'browser_only', nullif(browser_only, false), 'remit', remit, 'number', number))
FROM changed
"""
VERSIONS_OF_REMITS = """
UPDATE reference_version
SET definition = jsonb_set(definition, '{remit}', pg_temp.name_streets(definition -> 'remit'))
WHERE kind = 'department' AND definition #>> '{remit,kind}' = 'street'
"""
PLACE_EVENTS = """
INSERT INTO new_event SELECT 'place', code, emitted, (tier = 'community')::int, jsonb_build_object(
    'code', code, 'tier', tier, 'parent', parent, 'name_zh', name_zh, 'name_en', name_en,
    'fictional', fictional, 'valid_from', valid_from, 'valid_to', valid_to
) || jsonb_strip_nulls(jsonb_build_object('number', number))
FROM place JOIN announced USING (code)
"""
# They follow the stored events of the same subjects, whose labels no reader looks at any more.
PUBLISH = """
WITH events AS MATERIALIZED (
    SELECT gen_random_uuid() AS id, 'registry.' || kind || '.defined.v1' AS type,
           concat_ws(':', kind, code) AS subject, * FROM new_event
)
INSERT INTO outbox (id, exchange, routing_key, destination, ordering_key, type, body)
SELECT id, 'qiaotou.events', type, 'events', subject, type, convert_to((jsonb_strip_nulls(jsonb_build_object(
    'specversion', '1.0', 'id', id, 'source', 'registry', 'type', type, 'subject', subject,
    'time', cell_now(), 'sequence', sequence, 'orderingkey', subject, 'correlationid', id,
    'epoch', (SELECT nullif(epoch, 1) FROM source_epoch WHERE source = 'registry')
)) || jsonb_build_object('data', data))::text, 'UTF8')
FROM events ORDER BY rank, code
"""


def upgrade() -> None:
    """Turn labels and street offices into streets, and publish what changes, for the other services."""
    for statement in (
        TIERS,
        *(ANNOUNCED, NEW_EVENTS),
        *(STREETS, ADD_STREETS, OFFICES, COMMUNITIES, VERSIONS, PLACE_EVENTS),
        *(NAME_STREETS, REMITS, VERSIONS_OF_REMITS, PUBLISH),
        "DROP FUNCTION pg_temp.name_streets",
        "SET CONSTRAINTS ALL IMMEDIATE",
        "ALTER TABLE place DROP street, DROP street_office",
    ):
        op.execute(statement)
