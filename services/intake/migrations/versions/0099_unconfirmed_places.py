"""A danger's provisional grid is marked as an unconfirmed place, and no longer by words in its address.

The case stays where it is, because its order and the signed figures of its day name that grid.
"""

from alembic import op

revision = "0099"
down_revision = "0098"

_CONVERT = """
UPDATE cases
SET address = btrim(replace(address, '未选地点，网格为暂填', '')),
    mention = CASE WHEN NOT EXISTS (
        SELECT FROM case_timeline AS entry
        WHERE entry.case_id = cases.case_id AND entry.step = 'correct_place' AND entry.detail ? 'grid'
    ) THEN jsonb_build_object('code', grid, 'source', 'address', 'start', 0, 'end', 0) END
WHERE strpos(address, '未选地点，网格为暂填') > 0
"""


def upgrade() -> None:
    op.execute(_CONVERT)
