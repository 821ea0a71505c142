"""The mark of a person whom another service names moves from the entries of imports to the person."""

from alembic import op

revision = "0107"
down_revision = "0106"

MARK = """
UPDATE person SET is_named_elsewhere = true WHERE person_id IN (
    SELECT person_id FROM import_entry WHERE is_in_case
    UNION SELECT person_id FROM reveal
    WHERE reason ^@ ANY(ARRAY['选举中记录或公布姓名', '居民代表名册或会议签到', '办理事项 '])
)
"""


def upgrade() -> None:
    op.execute(
        "ALTER TABLE person ADD COLUMN IF NOT EXISTS is_named_elsewhere boolean NOT NULL DEFAULT false"
    )
    op.execute(MARK)
