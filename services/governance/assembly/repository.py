"""Assemblies, their sign-ins and the registers of representatives in PostgreSQL."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableStore
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.attendance import SignIn
from services.governance.assembly.register import Register

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

assembly = sa.Table(
    "assembly",
    metadata,
    sa.Column("id", sa.UUID, primary_key=True),
    sa.Column("community", sa.Text, nullable=False),
    sa.Column("title", sa.Text, nullable=False),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("rule", sa.Text, nullable=False),
    sa.Column("rule_hash", sa.Text, nullable=False),
    sa.Column("publication_days", sa.Integer, nullable=False),
    sa.Column("notice_days", sa.Integer, nullable=False),
    sa.Column("counts", JSONB, nullable=False),
    sa.Column("convened_by", sa.UUID, nullable=False),
    sa.Column("convened_at", _TIME, nullable=False),
    sa.Column("sitting", sa.Integer, nullable=False),
    sa.Column("held_at", _TIME, nullable=False),
    sa.Column("venue", sa.Text, nullable=False),
    sa.Column("present", sa.BigInteger),
    sa.Column("agenda", JSONB, nullable=False),
    sa.Column("objections", JSONB, nullable=False),
    sa.Column("published_at", _TIME),
    sa.Column("reason", sa.Text),
    sa.Column("version", sa.BigInteger, nullable=False),
    sa.Column("entitled", JSONB),
    sa.Column("members", JSONB, nullable=False, server_default="[]"),
    sa.Column("signed_in", sa.Integer, nullable=False, server_default="0"),
    sa.Column("minutes", JSONB, nullable=False, server_default="[]"),
    sa.Column("opened_at", _TIME),
    sa.Column("appraisals", JSONB, nullable=False, server_default="[]"),
    sa.Index("assembly_newest", sa.text("convened_at DESC"), sa.text("id DESC")),
)

sign_in = sa.Table(
    "assembly_sign_in",
    metadata,
    sa.Column("assembly_id", sa.UUID, primary_key=True),
    sa.Column("sitting", sa.Integer, primary_key=True),
    sa.Column("person_id", sa.UUID, primary_key=True),
    sa.Column("household", sa.Text),
    sa.Column("present", sa.Boolean, nullable=False),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("by", sa.UUID, nullable=False),
)

register = sa.Table(
    "representative_register",
    metadata,
    sa.Column("community", sa.Text, primary_key=True),
    sa.Column("entries", JSONB, nullable=False),
)

_OF_SITTING = "WHERE assembly_id = %(id)s AND sitting = %(sitting)s AND present ORDER BY at, person_id"


class Assemblies(TableStore[UUID, Assembly], table=assembly, lock="UPDATE"):
    """The assemblies of one unit of work, locked."""


class SignIns(TableStore[tuple[UUID, int, UUID], SignIn], table=sign_in, upsert=True):
    """The sign-ins by assembly, sitting and person, protected by the lock on the assembly."""

    def list_present(self, held: Assembly) -> list[SignIn]:
        """Return the sign-ins of the current sitting, including this unit of work's changes."""
        latest = {each.person_id: each for each in list_sign_ins(self.connection, held)}
        for (assembly_id, sitting, person_id), entry in {**self._kept, **self._staged}.items():
            if (assembly_id, sitting) == (held.id, held.sitting):
                latest[person_id] = entry
        return [each for each in latest.values() if each.present]

    def write(self, entry: SignIn) -> None:
        """Store a sign-in, replacing the person's earlier one."""
        self.put((entry.assembly_id, entry.sitting, entry.person_id), entry)


class Registers(TableStore[str, Register], table=register, lock="UPDATE"):
    """The registers of representatives of one unit of work, by community, locked."""


def list_sign_ins(connection: sa.Connection, held: Assembly) -> list[SignIn]:
    """Return who is signed in at an assembly's current sitting, in the order of their arrival."""
    return SignIns.read(connection, _OF_SITTING, {"id": held.id, "sitting": held.sitting})
