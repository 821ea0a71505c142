"""The tables of the gateway."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP, UUID

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

sessions = sa.Table(
    "sessions",
    metadata,
    sa.Column("token_hash", BYTEA, primary_key=True),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("account_id", sa.Text, nullable=False),
    sa.Column("roles", JSONB, nullable=False),
    sa.Column("scope", JSONB, nullable=False),
    sa.Column("display_name", sa.Text, nullable=False),
    sa.Column("created_at", _TIME, nullable=False),
    sa.Column("expires_at", _TIME, nullable=False),
    sa.Column("revoked_at", _TIME),
    # As its client names it; NULL for programs.
    sa.Column("device", sa.Text),
    sa.Column("used_at", _TIME),
    sa.Column("appointments", JSONB, nullable=False, server_default="[]"),
    sa.Column("reorganisations", sa.Integer, nullable=False, server_default="0"),
    sa.Column("revision", sa.BigInteger, nullable=False, server_default="0"),
    sa.Column("last_sign_out", sa.BigInteger, nullable=False, server_default="0"),
    # Only where the client has to drop what it has stored.
    sa.Column("end_reason", sa.Text),
    sa.Column("locks_at", _TIME),
    sa.CheckConstraint("kind IN ('staff', 'department', 'program')", name="sessions_kind"),
    sa.Index("sessions_of_account", "account_id"),
)

sign_ins = sa.Table(
    "sign_ins",
    metadata,
    sa.Column("sign_in_id", sa.BigInteger, primary_key=True),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("login", sa.Text, nullable=False),
    sa.Column("display_name", sa.Text, nullable=False),
    sa.Column("address", sa.Text, nullable=False),
    sa.Column("device", sa.Text),
    sa.Column("method", sa.Text, nullable=False),
    sa.Column("outcome", sa.Text, nullable=False),
    sa.Column("attempts", sa.Integer, nullable=False, server_default="1"),
    # NULL for a success, so that each has a row of its own.
    sa.Column("failure_hour", _TIME),
    sa.UniqueConstraint("failure_hour", "login", "address", "method", "outcome", name="sign_ins_failures"),
    sa.Index("sign_ins_by_time", "at"),
)

uploads = sa.Table(
    "uploads",
    metadata,
    sa.Column("media_id", UUID, primary_key=True),
    sa.Column("owner", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("mime", sa.Text, nullable=False),
    sa.Column("size_bytes", sa.BigInteger, nullable=False),
    sa.Column("width", sa.Integer),
    sa.Column("height", sa.Integer),
    sa.Column("duration_ms", sa.Integer),
    # Of the served file; services and seals refer to this hash.
    sa.Column("sha256", sa.Text, nullable=False),
    # Of the file as sent. It distinguishes a repeated request from another file with the same key.
    sa.Column("original_sha256", sa.Text, nullable=False),
    # The original can have place and time in its metadata, so access to it is restricted.
    sa.Column("original_path", sa.Text, nullable=False),
    sa.Column("shown_path", sa.Text, nullable=False),
    sa.Column("poster_path", sa.Text),
    sa.Column("created_at", _TIME, nullable=False),
    # Where (WGS-84 degrees) and when it was taken, from the metadata; access is restricted as well.
    sa.Column("longitude_deg", sa.Double),
    sa.Column("latitude_deg", sa.Double),
    sa.Column("taken_at", _TIME),
    # A WebP for lists; NULL if it is not made yet, empty if the file has none.
    sa.Column("preview", sa.LargeBinary),
    # Whether a command has referred to it. The default is true, so that no old upload is deleted as unused.
    sa.Column("is_used", sa.Boolean, nullable=False, server_default=sa.true()),
    sa.Column("on_record", sa.Boolean),
    sa.Column("used_at", _TIME),
    # When the services are next asked whether it has expired.
    sa.Column("review_at", _TIME),
    sa.Index("uploads_unused", "created_at", postgresql_where=sa.text("NOT is_used")),
)

expired_uploads = sa.Table(
    "expired_uploads",
    metadata,
    sa.Column("media_id", UUID, primary_key=True),
    sa.Column("deleted_at", _TIME, nullable=False),
)

holds = sa.Table(
    "holds",
    metadata,
    sa.Column("case_id", UUID, primary_key=True),
    sa.Column("account_id", sa.Text, nullable=False),
    sa.Column("name", sa.Text, nullable=False),
    sa.Column("until", _TIME, nullable=False),
)

pending_commands = sa.Table(
    "pending_commands",
    metadata,
    sa.Column("id", UUID, primary_key=True),
    # A `PendingCommand` as encrypted JSON.
    sa.Column("body", BYTEA, nullable=False),
    sa.Column("created_at", _TIME, nullable=False, server_default=sa.func.now()),
    sa.Column("tried_at", _TIME, nullable=False, server_default=sa.func.now()),
)

guest_counts = sa.Table(
    "guest_counts",
    metadata,
    sa.Column("key", sa.LargeBinary, primary_key=True),
    sa.Column("number", sa.Integer, nullable=False, server_default="1"),
    sa.Column("begun_at", _TIME, nullable=False, server_default=sa.func.now()),
)

saved_filters = sa.Table(
    "saved_filters",
    metadata,
    sa.Column("account_id", sa.Text, primary_key=True),
    sa.Column("name", sa.Text, primary_key=True),
    sa.Column("list", sa.Text, nullable=False),
    sa.Column("parameters", JSONB, nullable=False),
)

# Resumable uploads. A finished one has a row in `uploads` with its `media_id`.
transfers = sa.Table(
    "transfers",
    metadata,
    sa.Column("transfer_id", UUID, primary_key=True),
    sa.Column("owner", sa.Text, nullable=False),
    sa.Column("media_id", UUID, nullable=False),
    sa.Column("length_bytes", sa.BigInteger, nullable=False),
    # The number of bytes that are stored durably.
    sa.Column("offset_bytes", sa.BigInteger, nullable=False),
    # As the client has sent it; it is only returned to the client.
    sa.Column("metadata", sa.Text, nullable=False),
    sa.Column("path", sa.Text, nullable=False),
    sa.Column("refused", sa.Text),
    sa.Column("expires_at", _TIME, nullable=False),
    sa.CheckConstraint("offset_bytes BETWEEN 0 AND length_bytes", name="transfers_offset"),
    sa.Index("transfers_of_owner", "owner"),
    sa.Index("transfers_by_expiry", "expires_at"),
)

# The departments whose software has connected at least once.
connected_departments = sa.Table(
    "connected_departments",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
)

restores = sa.Table(
    "restores",
    metadata,
    sa.Column("restored_at", _TIME, primary_key=True),
    sa.Column("known_until", _TIME),
)

bulletin_templates = sa.Table(
    "bulletin_templates",
    metadata,
    sa.Column("template_id", sa.BigInteger, primary_key=True),
    sa.Column("chosen_at", _TIME, nullable=False),
    sa.Column("account_id", sa.Text, nullable=False),
    # NULL is a return to the built-in template.
    sa.Column("content", BYTEA),
)
