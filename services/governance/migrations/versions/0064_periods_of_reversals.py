"""A reversal is read in the period of its entry, and a report names the communities that it covers."""

from alembic import op

revision = "0064"
down_revision = "0063"

# An heir's reversal is read as two lines: the reversal in the books of the community that made the entry,
# and a transfer between the two. A task's money goes back on the day on which the heir got it.
# A stored report covers each ended community whose last transfer, before the posting, went to it alone.
_STATEMENTS = """
ALTER TABLE ledger ADD recorded_at timestamptz DEFAULT now();
ALTER TABLE ledger ALTER recorded_at DROP DEFAULT;
DROP VIEW posting;
CREATE VIEW posting AS
WITH line AS NOT MATERIALIZED (
    SELECT 2 * l.position AS position, l.entry_id, coalesce(wrong.day, l.day) AS day, l.kind,
           coalesce(wrong.taker, l.giver) AS giver, coalesce(wrong.giver, l.taker) AS taker, l.fund,
           l.task_id, l.amount_fen, l.purpose, l.payee, l.to_person, l.document, l.reverses, l.recorded_at
    FROM ledger l LEFT JOIN ledger wrong ON wrong.entry_id = l.reverses AND wrong.fund = l.fund
    UNION ALL
    SELECT 2 * l.position + 1, l.entry_id,
           greatest(wrong.day, (
               SELECT max(day) FROM ledger WHERE l.kind = 'arrival' AND kind = 'reorganisation'
               AND task_id = l.task_id AND giver = wrong.taker AND position < l.position
           )),
           'reorganisation', CASE WHEN l.kind = 'arrival' THEN l.giver ELSE wrong.giver END,
           CASE WHEN l.kind = 'arrival' THEN wrong.taker ELSE l.taker END, l.fund,
           l.task_id, l.amount_fen, NULL, NULL, false, NULL, NULL, l.recorded_at
    FROM ledger l JOIN ledger wrong ON wrong.entry_id = l.reverses AND wrong.fund = l.fund
    WHERE (l.giver, l.taker) <> (wrong.taker, wrong.giver)
)
SELECT position, entry_id, day, kind, fund, task_id, purpose, payee, to_person, document, reverses,
       recorded_at, giver AS holder, taker AS other, -amount_fen AS amount_fen FROM line
UNION ALL
SELECT position, entry_id, day, kind, fund, task_id, purpose, payee, to_person, document, reverses,
       recorded_at, taker, giver, amount_fen FROM line;
ALTER TABLE community_report ADD covers text[];
UPDATE community_report report SET covers = ARRAY(
    WITH RECURSIVE covered (code) AS (
        SELECT report.community
        UNION
        SELECT giver FROM covered JOIN ledger l ON taker = covered.code AND kind = 'reorganisation'
        JOIN reorganised_community ended ON ended.code = giver AND has_ended
        WHERE day <= (report.posted_at AT TIME ZONE 'Asia/Shanghai')::date AND NOT EXISTS (
            SELECT FROM ledger WHERE kind = l.kind AND giver = l.giver AND day >= l.day AND taker <> l.taker
        )
    )
    SELECT code FROM covered
);
ALTER TABLE community_report ALTER covers SET NOT NULL
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)
