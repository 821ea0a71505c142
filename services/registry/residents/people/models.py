"""The tables of persons. `bytea` columns are encrypted, or keyed hashes for searching."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import ARRAY, BYTEA, TIMESTAMP, UUID

metadata = sa.MetaData()

persons = sa.Table(
    "person",
    metadata,
    sa.Column("person_id", UUID, primary_key=True),
    sa.Column("name", BYTEA, nullable=False),
    sa.Column("birthday", sa.Date, nullable=False),
    sa.Column("id_number", BYTEA),
    sa.Column("id_number_index", BYTEA, unique=True),
    sa.Column("phone", BYTEA),
    sa.Column("phone_index", BYTEA),
    sa.Column("address", BYTEA),
    sa.Column("died_on", sa.Date),
    sa.Column("id_kind", sa.Text, nullable=False, server_default="identity_card"),
    sa.Column("facts", BYTEA),
    sa.Column("is_named_elsewhere", sa.Boolean, nullable=False, server_default=sa.false()),
)

# `earlier` has the values that were replaced, as JSON.
corrections = sa.Table(
    "person_correction",
    metadata,
    sa.Column("correction_id", UUID, primary_key=True),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Column("person_id", UUID, nullable=False),
    sa.Column("corrected_by", sa.Text, nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("earlier", BYTEA, nullable=False),
)

phone_changes = sa.Table(
    "phone_change",
    metadata,
    sa.Column("change_id", UUID, primary_key=True),
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), nullable=False, unique=True),
    sa.Column("person_id", UUID, nullable=False),
    sa.Column("changed_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("changed_by", UUID),
    sa.Column("is_removal", sa.Boolean, nullable=False),
    sa.Column("old_number", BYTEA),
    sa.Column("old_number_told", sa.Boolean),
    sa.Column("confirmed_at", TIMESTAMP(timezone=True)),
    sa.Column("confirmed_by", UUID),
    sa.Column("checked", sa.Text),
)

residences = sa.Table(
    "residence",
    metadata,
    sa.Column("person_id", UUID, primary_key=True),
    sa.Column("valid_from", sa.Date, primary_key=True),
    sa.Column("valid_to", sa.Date),
    sa.Column("household", sa.Text, nullable=False),
    sa.Column("relation", sa.Text, nullable=False),
    sa.Column("not_alone_after", sa.Date),
)

reveals = sa.Table(
    "reveal",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Column("person_id", UUID, nullable=False),
    sa.Column("revealed_to", sa.Text, nullable=False),
    sa.Column("fields", ARRAY(sa.Text), nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("confidential", sa.Boolean),
)

building_records = sa.Table(
    "building_record",
    metadata,
    sa.Column("record_id", UUID, primary_key=True),
    sa.Column("building", sa.Text, nullable=False, unique=True),
    sa.Column("vacant", BYTEA, nullable=False),
    sa.Column("premises", BYTEA, nullable=False),
    sa.Column("changed_by", sa.Text),
    sa.Column("changed_at", TIMESTAMP(timezone=True)),
)
