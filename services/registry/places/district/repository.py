"""The district in PostgreSQL: the top of the tree of places, and a profile with its emblem and phones."""

from hashlib import sha256

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.table_store import TableStore
from contracts.registry.views.district import DistrictPhone, DistrictView, Imprint, OptionalPart, ReplyFrame
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.repository import PlaceStore

metadata = sa.MetaData()

profiles = sa.Table(
    "district_profile",
    metadata,
    sa.Column("key", sa.Text, primary_key=True),
    sa.Column("phones", JSONB, nullable=False),
    sa.Column("emblem", sa.LargeBinary),
    sa.Column("emblem_digest", sa.Text),
    sa.Column("imprint", JSONB, nullable=False, server_default="{}"),
    sa.Column("unused_parts", JSONB, nullable=False, server_default="[]"),
    sa.Column("reply_frame", JSONB, nullable=False, server_default="{}"),
)

ONLY = "district"
_DIGEST_CHARACTERS = 16
_DISTRICTS = "WHERE parent IS NULL ORDER BY valid_to DESC NULLS FIRST, valid_from DESC, code"
_SHOWN = sa.text("SELECT phones, emblem_digest, imprint, unused_parts, reply_frame FROM district_profile")
_CENTRE = sa.text("SELECT name_zh FROM department WHERE code = 'DDC' AND strpos(name_zh, '指导中心') = 0")
_EMBLEM = sa.text("SELECT emblem FROM district_profile")


class Profile(msgspec.Struct, frozen=True, kw_only=True):
    """The district's details other than its code and name. A cell has one profile."""

    key: str = ONLY
    phones: tuple[DistrictPhone, ...] = ()
    emblem: bytes | None = None
    emblem_digest: str | None = None
    imprint: Imprint = Imprint()
    unused_parts: tuple[OptionalPart, ...] = ()
    reply_frame: ReplyFrame = ReplyFrame()

    def replace_emblem(self, content: bytes | None) -> Profile:
        """Return the profile with another emblem, or with none."""
        digest = None if content is None else sha256(content).hexdigest()[:_DIGEST_CHARACTERS]
        return msgspec.structs.replace(self, emblem=content, emblem_digest=digest)

    def to_view(self, place: Place | None) -> DistrictView:
        """Build the view of the district from this profile and its place."""
        return DistrictView(
            code=None if place is None else place.code,
            name_zh="" if place is None else place.name_zh,
            name_en="" if place is None else place.name_en,
            phones=self.phones,
            emblem=self.emblem_digest,
            imprint=self.imprint,
            unused_parts=self.unused_parts,
            reply_frame=self.reply_frame,
        )


class Profiles(TableStore[str, Profile], table=profiles, upsert=True):
    """The one profile."""

    def load(self) -> Profile:
        """Return the profile, which is empty at first."""
        return self.get(ONLY) or Profile()


def list_top_places(connection: Connection) -> list[Place]:
    """Return the places without a parent, the district first."""
    return [known.value for known in PlaceStore.read(connection, _DISTRICTS, {})]


def load_district(connection: Connection) -> DistrictView:
    """Return the district, without reading its emblem."""
    profile = msgspec.convert(dict(connection.execute(_SHOWN).mappings().one_or_none() or {}), Profile)
    view = profile.to_view(next(iter(list_top_places(connection)), None))
    return msgspec.structs.replace(view, centre=connection.scalar(_CENTRE) or "")


def find_emblem(connection: Connection) -> bytes | None:
    """Return the emblem, if the district has one."""
    found: bytes | None = connection.scalar(_EMBLEM)
    return found
