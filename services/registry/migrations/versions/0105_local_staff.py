"""The names of each place's staff as they were last published. A timer fills the table at the next start."""

from alembic import op

from chassis.data import online

revision = "0105"
down_revision = "0104"


def upgrade() -> None:
    op.execute(
        "CREATE TABLE local_staff "
        "(code text PRIMARY KEY, sealed_names text NOT NULL, emitted integer NOT NULL)"
    )
    online.build_index(
        op,
        "account_local_staff",
        "account (account_id) WHERE closed_at IS NULL AND roles ?| '{grid_worker,clerk,committee}'",
    )
