"""A ticket's source, kind and time of receipt. 工单类型 was read as a status, and is now the kind."""

from alembic import op

revision = "0095"
down_revision = "0094"


def upgrade() -> None:
    op.execute("""
        ALTER TABLE city_ticket
            ADD COLUMN IF NOT EXISTS source text NOT NULL DEFAULT '',
            ADD COLUMN IF NOT EXISTS kind text NOT NULL DEFAULT '',
            ADD COLUMN IF NOT EXISTS received_at timestamptz
    """)
    op.execute("""
        UPDATE city_ticket SET received_at = cases.occurred_at FROM cases
        WHERE cases.case_id = city_ticket.case_id AND cases.occurred_at < cases.reported_at
    """)
    op.execute("""
        UPDATE column_mapping SET columns = columns - 'status'
        WHERE kind = 'tickets' AND columns ->> 'status' = '工单类型'
    """)
