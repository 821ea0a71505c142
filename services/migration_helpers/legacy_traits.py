"""The traits that a category's code stood for up to release 0.4, and the events that relied on them."""

from collections.abc import Iterator
from contextlib import contextmanager

import sqlalchemy as sa
from alembic import op

CREATE_FUNCTION = """
CREATE OR REPLACE FUNCTION infer_legacy_traits(code text, kind text, urgency text, name text) RETURNS jsonb
LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
    in_catalogue boolean := code IN ('0801', '0802', '0804', '0805', '0806', '0880', '0901', '0902', '0904',
        '1001', '1002', '1004', '1005', '1006', '1102', '1204');
    followed text := CASE WHEN code = '0702' THEN 'complaint'
        WHEN in_catalogue OR code = '0706' THEN 'application'
        WHEN kind = 'D' OR urgency = 'M' THEN 'dispute'
        WHEN urgency = 'P' OR starts_with(code, '07') THEN 'petition' ELSE 'repair' END;
    impersonal boolean := coalesce(urgency, '') NOT IN ('M', 'P')
        AND code !~ '^(06|07|08|0104|0490|0590|0903)'
        AND coalesce(name, '') !~ '私搭|乱建|违建|违法建|违章建|纠纷|信访|检举|关爱|救助';
BEGIN
    RETURN jsonb_build_object(
        'procedure', followed,
        'purposes', array_remove(ARRAY[CASE code
            WHEN '0304' THEN 'lift_rescue' WHEN '0402' THEN 'gas_leak' WHEN '0405' THEN 'disaster'
            WHEN '0490' THEN 'rescue' WHEN '0491' THEN 'fire' WHEN '0590' THEN 'violence'
            WHEN '0602' THEN 'neighbour_dispute' WHEN '0702' THEN 'staff_complaint'
            WHEN '0706' THEN 'general_enquiry' WHEN '0890' THEN 'watch_alarm'
            WHEN '1106' THEN 'household_service' WHEN '1201' THEN 'errand' END], NULL),
        'flags', array_remove(ARRAY[
            CASE WHEN impersonal AND kind IN ('E', 'C') THEN 'publishable' END,
            CASE WHEN impersonal AND followed = 'repair' THEN 'outage' END,
            CASE WHEN in_catalogue THEN 'catalogue' END,
            CASE WHEN code = '0706' THEN 'enquiry' END,
            CASE WHEN code = '0704' THEN 'backlog' END,
            CASE WHEN code = '0305' THEN 'about_property_company' END,
            CASE WHEN code IN ('0502', '0506', '0604', '0606', '0701', '0705', '0283', '0380')
                THEN 'grouped_by_name' END,
            CASE WHEN starts_with(code, '06') THEN 'counted_as_dispute' END,
            CASE WHEN starts_with(code, '07') THEN 'counted_as_petition' END], NULL),
        'resembles', code,
        'meaning', 1
    );
END $$
"""
# Each row is an event's type, the field that it may lack, and the fields to add then.
_CONVERSIONS = (
    (
        "registry.category.defined.",
        "traits",
        """'traits', infer_legacy_traits(
            data ->> 'code', data ->> 'kind', data ->> 'urgency', data ->> 'name_zh'),
        'groups', jsonb_build_array(data -> 'parent'), 'street_leads', false""",
    ),
    (
        "intake.case.",
        "restriction",
        """'restriction', jsonb_build_object('procedure', infer_legacy_traits(
            data ->> 'category', data ->> 'kind', data ->> 'urgency', '') -> 'procedure',
            'confidential', coalesce(data -> 'confidential', 'false'))""",
    ),
    # An order's event without a restriction was read as public. A complaint's must not be.
    (
        "dispatch.work_order.",
        "restriction",
        """'restriction', jsonb_build_object('procedure',
            CASE data ->> 'category' WHEN '0702' THEN 'complaint' ELSE 'repair' END)""",
    ),
)
# The broker may hold a copy of a sent event. Its receiver parks that, and applies the one that is sent again.
# A restore has emptied the broker of earlier epochs.
_SEND_AGAIN = """, sent_at = CASE WHEN coalesce((event ->> 'epoch')::bigint, 1)
    < (SELECT epoch FROM source_epoch WHERE source = event ->> 'source') THEN sent_at END"""
# Each table, its rows that may be of a type, and what else changes in them.
_TABLES = (
    ("outbox", "type ^@ :type", _SEND_AGAIN),
    ("inbox_waiting", "true", ""),
    ("inbox_parked", "type ^@ :type AND state = 'parked'", ""),
)
_CONVERT = """
WITH stored AS MATERIALIZED (
    SELECT ctid AS place, convert_from(body, 'UTF8')::jsonb AS event FROM {table} WHERE {rows}
)
UPDATE {table}
SET body = convert_to(jsonb_set(event, '{{data}}', jsonb_build_object({fields}) || data)::text, 'UTF8') {also}
FROM stored, jsonb_extract_path(event, 'data') AS data
WHERE {table}.ctid = place AND event ->> 'type' ^@ :type
AND jsonb_typeof(data) = 'object' AND NOT data ? :field
"""


@contextmanager
def legacy_traits_function() -> Iterator[None]:
    """Provide the SQL function `infer_legacy_traits(code, kind, urgency, name)` for the block."""
    op.execute(CREATE_FUNCTION)
    yield
    op.execute("DROP FUNCTION infer_legacy_traits")


def convert_events() -> None:
    """Write traits and restrictions into the stored events that lack them. Needs `legacy_traits_function`."""
    for table, rows, also in _TABLES:
        for type_, field, fields in _CONVERSIONS:
            statement = _CONVERT.format(table=table, rows=rows, fields=fields, also=also)
            op.get_bind().execute(sa.text(statement), {"type": type_, "field": field})
