"""Approvals are encrypted. A migration has no key, so intake sends them all again at the next start."""

from alembic import op

revision = "0106"
down_revision = "0105"


def upgrade() -> None:
    op.execute("DROP TABLE service_approval")
    op.execute(
        "CREATE TABLE service_approval "
        "(case_id uuid PRIMARY KEY, person_id uuid NOT NULL, approval bytea NOT NULL)"
    )
    op.execute("CREATE INDEX service_approval_of_person ON service_approval (person_id)")
    op.execute(
        "UPDATE inbox_waiting SET body = convert_to((convert_from(body, 'UTF8')::jsonb #- "
        "'{data,approval}')::text, 'UTF8') WHERE aggregate ^@ 'approval:'"
    )
    op.execute(
        "UPDATE inbox_parked SET body = convert_to((convert_from(body, 'UTF8')::jsonb #- "
        "'{data,approval}')::text, 'UTF8') WHERE aggregate ^@ 'approval:'"
    )
