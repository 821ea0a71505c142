"""Street offices, the orders that they pass down, and who approves a unit's answers."""

from alembic import op

revision = "0026"
down_revision = "0025"


def upgrade() -> None:
    op.execute("ALTER TABLE department ADD streets jsonb NOT NULL DEFAULT '[]'")
    op.execute("ALTER TABLE work_order_part ADD passed_to text")
    op.execute(
        "CREATE INDEX work_order_part_passed ON work_order_part (passed_to) WHERE passed_to IS NOT NULL"
    )
    op.execute("""
        CREATE TABLE unit_approvers (
            unit text PRIMARY KEY, accounts jsonb NOT NULL, set_at timestamptz NOT NULL, set_by uuid
        )
    """)
