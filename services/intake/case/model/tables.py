"""The tables of cases."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, BYTEA, DOUBLE_PRECISION, JSONB, TIMESTAMP, UUID

metadata = sa.MetaData()


class XID8(sa.types.UserDefinedType[int]):
    """PostgreSQL's 64-bit transaction id, which never wraps around."""

    cache_ok = True

    def get_col_spec(self, **_: object) -> str:
        """Return the type's name."""
        return "XID8"


_TIME = TIMESTAMP(timezone=True)

# No index contains the state, so most steps change no index at all.
cases = sa.Table(
    "cases",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("number", sa.Text, nullable=False, unique=True),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("grid", sa.Text, nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("typed_from", sa.Integer, nullable=False, server_default="0"),
    sa.Column("address", sa.Text, nullable=False),
    sa.Column("longitude_deg", DOUBLE_PRECISION),
    sa.Column("latitude_deg", DOUBLE_PRECISION),
    sa.Column("building", JSONB),
    sa.Column("household", sa.Text),
    sa.Column("occurred_at", _TIME, nullable=False),
    sa.Column("channel", sa.Text, nullable=False),
    sa.Column("reported_by", sa.Text, nullable=False),
    sa.Column("reporter_id", UUID),
    sa.Column("submitter_id", UUID),
    sa.Column("city_due_at", _TIME),
    sa.Column("city_reminded", sa.Text),
    sa.Column("asks_written", sa.Boolean),
    sa.Column("reported_at", _TIME, nullable=False),
    sa.Column("updated_at", _TIME, nullable=False),
    sa.Column("state_since", _TIME, nullable=False),
    sa.Column("cycle", sa.Integer, nullable=False),
    sa.Column("escalation", sa.Integer, nullable=False),
    sa.Column("category", sa.Text),
    sa.Column("kind", sa.Text),
    sa.Column("urgency", sa.Text),
    sa.Column("stated_traits", JSONB),
    sa.Column("category_procedure", sa.Text),
    sa.Column("lead", sa.Text),
    sa.Column("co_handlers", JSONB, nullable=False),
    sa.Column("order_id", UUID),
    sa.Column("handler_id", UUID),
    sa.Column("documents", JSONB, nullable=False),
    sa.Column("attempts", JSONB, nullable=False),
    sa.Column("due_at", _TIME),
    sa.Column("due_provisional", sa.Boolean, nullable=False),
    sa.Column("question", sa.Text),
    sa.Column("answer", sa.Text),
    sa.Column("master_id", UUID),
    sa.Column("refusal", sa.Text),
    sa.Column("lawful_channel", sa.Text),
    sa.Column("cancelled_for", sa.Text),
    sa.Column("conferences", sa.Integer, nullable=False),
    sa.Column("closure", sa.Text),
    sa.Column("score", sa.Integer),
    sa.Column("resolved", sa.Boolean),
    sa.Column("seal", sa.Text),
    sa.Column("closed_at", _TIME),
    sa.Column("archived_at", _TIME),
    sa.Column("aside_at", _TIME),
    sa.Column("version", sa.Integer, nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
    sa.Column("danger", sa.Boolean, nullable=False),
    sa.Column("danger_status", sa.Text),
    sa.Column("danger_due_at", _TIME),
    sa.Column("split_with", JSONB, nullable=False),
    sa.Column("former_places", JSONB, nullable=False),
    sa.Column("confidential_by", sa.Text),
    sa.Column("redaction", JSONB),
    sa.Column("additions", JSONB, nullable=False),
    sa.Column("beyond_limit", sa.Boolean, nullable=False, server_default=sa.false()),
    sa.Column("resembles_danger", sa.Boolean, nullable=False, server_default=sa.false()),
    sa.Column("signed", sa.Boolean, nullable=False),
    sa.Column("returned", sa.Boolean, nullable=False),
    sa.Column("review_on", sa.Date),
    sa.Column("time_claim", JSONB),
    sa.Column("urging", JSONB),
    sa.Column("released_picture", UUID),
    sa.Column("alarm", JSONB),
    sa.Column("rescue_id", UUID),
    sa.Column("rescue_of", UUID),
    sa.Column("listen_by", _TIME),
    sa.Column("accusation", JSONB),
    sa.Column("interests", JSONB, nullable=False, server_default="{}"),
    sa.Column("proceeding", JSONB),
    sa.Column("incident_id", UUID),
    sa.Column("privacy", JSONB, nullable=False, server_default="{}"),
    sa.Column("absent", JSONB, nullable=False, server_default="[]"),
    sa.Column("watch_building", sa.Text),
    sa.Column("mention", JSONB),
    sa.Column("narrowed_from", sa.Text),
    # Written from `Case.audience`, so that no query has to work it out again.
    sa.Column("audience", sa.Text),
)

# Search keys, stored apart from the case so that steps neither copy them nor update their index.
words = sa.Table(
    "case_words",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("reported_at", _TIME, nullable=False),
    sa.Column("keys", ARRAY(sa.Text(collation="C")), nullable=False),
    sa.Column("text", sa.Text, nullable=False),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("address", sa.Text, nullable=False),
    sa.Column("redacted", sa.Text, nullable=False),
)

timeline = sa.Table(
    "case_timeline",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("position", sa.Integer, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("step", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("cycle", sa.Integer, nullable=False),
    sa.Column("role", sa.Text, nullable=False),
    sa.Column("actor", UUID),
    sa.Column("late", sa.Boolean, nullable=False),
    sa.Column("detail", JSONB, nullable=False),
    # The transaction that wrote the row; the figures use it to continue reading.
    sa.Column("txid", XID8, nullable=False, server_default=sa.text("pg_current_xact_id()")),
)

# The start of the hash of every photo that a case has had. Nothing says which case.
used_photos = sa.Table("used_photo", metadata, sa.Column("fingerprint", sa.Text, primary_key=True))

numbers = sa.Table(
    "case_number",
    metadata,
    sa.Column("day", sa.Date, primary_key=True),
    sa.Column("last", sa.Integer, nullable=False),
)

seals = sa.Table(
    "case_seal",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("sealed_at", _TIME, nullable=False),
    sa.Column("commitments", JSONB, nullable=False),
    sa.Column("seal", sa.Text, nullable=False),
    # The position in the archive's log, from 0; None until a timer has added it.
    sa.Column("log_index", sa.BigInteger, unique=True),
)

# Stored apart from the seals: deleting a salt makes a seal's contents unverifiable, but the seal stays valid.
salts = sa.Table(
    "case_salt",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("salt", BYTEA, nullable=False),
)

# Users whose own case `from_case` was merged into this one. The rows of a merged case are kept, so that its
# supporters can follow it.
supporters = sa.Table(
    "case_supporter",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("account_id", UUID, primary_key=True),
    sa.Column("since", _TIME, nullable=False),
    sa.Column("from_case", UUID, nullable=False),
    sa.Column("affected", sa.Boolean, nullable=False, server_default="true"),
)

# The time limit of the current state, if any: at most one row per case.
waits = sa.Table(
    "case_wait",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("waits_for", sa.Text, nullable=False),
    sa.Column("since", _TIME, nullable=False),
    sa.Column("due_at", _TIME, nullable=False),
    sa.Column("yellow_at", _TIME, nullable=False),
    sa.Column("provisional", sa.Boolean, nullable=False),
    sa.Column("calendar_version", sa.Text, nullable=False),
    sa.Column("card", sa.Text),
    sa.Column("also_for", JSONB),
)

# What the reporter of a merged case has said of the result, and her latest rating.
merged_answer = sa.Table(
    "merged_answer",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("main_id", UUID, primary_key=True),
    sa.Column("cycle", sa.Integer, primary_key=True),
    sa.Column("asked_at", _TIME, nullable=False),
    sa.Column("answered_at", _TIME),
    sa.Column("fixed", sa.Boolean),
    sa.Column("score", sa.Integer),
    sa.Column("channel", sa.Text),
    sa.Column("attempts", JSONB, nullable=False),
)

merged_rating = sa.Table(
    "merged_rating",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("main_id", UUID, nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("satisfied", sa.Boolean, nullable=False),
)
