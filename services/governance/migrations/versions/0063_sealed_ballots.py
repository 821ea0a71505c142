"""Secret ballots are sealed until the count."""

from alembic import op

revision = "0063"
down_revision = "0062"

# Sealing needs the votes' keys, so the ballots wait here for `services.governance.upgraded`. The order of
# their random ids, and the one transaction, already part them from their voters.
_STATEMENTS = """
CREATE TABLE clear_ballot (
    id uuid PRIMARY KEY, vote_id uuid NOT NULL, choice text[] NOT NULL, nonce text NOT NULL
) WITH (autovacuum_enabled = false);
INSERT INTO clear_ballot
SELECT b.id, b.vote_id, b.choice, b.nonce FROM ballot_box b JOIN vote v ON v.id = b.vote_id
WHERE v.state IN ('noticed', 'open', 'extended') ORDER BY b.id;
ALTER TABLE ballot DROP CONSTRAINT ballot_pkey, ADD PRIMARY KEY (vote_id, id);
DROP INDEX ballot_of_vote;
INSERT INTO ballot (id, vote_id, choice, nonce, on_paper)
SELECT id, vote_id, choice, nonce, on_paper FROM ballot_box b
WHERE NOT EXISTS (SELECT FROM clear_ballot c WHERE c.id = b.id) ORDER BY id;
DROP TABLE ballot_box;
CREATE TABLE ballot_box (vote_id uuid, tag bytea, sealed bytea NOT NULL, PRIMARY KEY (vote_id, tag));
ALTER TABLE vote DROP COLUMN swept, ADD COLUMN box_emptied_at timestamptz;
CREATE INDEX vote_running ON vote (id) WHERE state IN ('noticed', 'open', 'extended')
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)
