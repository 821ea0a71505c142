"""Reads the steps of orders in which somebody gave a reason or a result."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from contracts.dispatch.views import OrderEntry

# A return and a recall end an order, which keeps their reasons itself.
_STEPS = sa.text("""
SELECT t.order_id, t.at, t.step, coalesce(t.detail ->> 'party', o.lead) AS department,
       jsonb_strip_nulls(jsonb_build_object(
           'text', coalesce(r.text, s.text, t.detail ->> 'text'),
           'to', t.detail ->> 'to',
           'next', CASE WHEN t.detail ->> 'to' = o.lead THEN t.detail ->> 'next' END,
           'community', t.detail ->> 'community',
           'days', t.detail ->> 'days',
           'cause', t.detail ->> 'reason',
           'review_on', t.detail ->> 'review_on',
           'due_on', CASE t.step WHEN 'supervise' THEN t.detail ->> 'due_on' END,
           'instructed_by', nullif(t.detail ->> 'instructed_by', ''),
           'role', CASE WHEN t.step IN ('supervise', 'end_supervision') THEN t.by END,
           'account', CASE WHEN t.step IN ('supervise', 'end_supervision') THEN t.detail ->> 'account' END,
           'contact_channel', r.contact ->> 'channel',
           'contact_at', r.contact ->> 'at',
           'contact_note', nullif(r.contact ->> 'note', '')
       )) AS detail
FROM work_order_timeline t
JOIN work_order o ON o.id = t.order_id
LEFT JOIN work_order_statement s ON s.id = (t.detail ->> 'statement_id')::uuid
LEFT JOIN work_order_result r ON r.id = CASE t.step
    WHEN 'complete' THEN o.result_id
    WHEN 'complete_part' THEN (
        SELECT party.result_id FROM jsonb_to_recordset(o.parties) AS party(department text, result_id uuid)
        WHERE party.department = t.detail ->> 'party'
    ) END
WHERE t.order_id = ANY(:ids) AND NOT t.late AND (
    t.step IN (
        'ask_extension', 'deny_extension', 'ask_suspension', 'deny_suspension',
        'complete_part', 'excuse_part', 'complete', 'report_progress', 'supervise', 'end_supervision',
        'answer_for_unit', 'pass_down', 'submit_draft', 'send_draft_back', 'approve_draft'
    )
    OR t.step = 'redirect' AND coalesce(t.detail ->> 'to', t.detail ->> 'text') IS NOT NULL
)
ORDER BY t.position
""")


def load_steps(connection: Connection, order_ids: Sequence[UUID]) -> dict[UUID, list[OrderEntry]]:
    """Return the history of each order, oldest first."""
    found: dict[UUID, list[OrderEntry]] = {each: [] for each in order_ids}
    for row in connection.execute(_STEPS, {"ids": list(order_ids)}):
        entry = OrderEntry(at=row.at, step=row.step, department=row.department, detail=row.detail)
        found[row.order_id].append(entry)
    return found
