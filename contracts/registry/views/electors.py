"""Views of electors, for those who run a vote or an election."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.changes import Departure
from contracts.vocabulary import Name


class PublishedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """An adult who may vote in a community, by the name under which they are published.

    If another elector there has the same name, `name` has a suffix that distinguishes them. `is_woman` is
    null if unknown.
    """

    person_id: UUID
    name: str
    is_woman: bool | None = None


class Housemates(msgspec.Struct, frozen=True, kw_only=True):
    """Two persons who share a household, or have shared one.

    If `are_relatives` is false, the register does not say how they are related. `is_on_committee` says that
    the housemate holds a post on the residents' committee.
    """

    person_id: UUID
    name: str
    housemate_id: UUID
    housemate_name: str
    are_relatives: bool
    is_on_committee: bool = False


class FoundElector(msgspec.Struct, frozen=True, kw_only=True):
    """An adult who may vote in a community; `name` is as in `PublishedPerson`.

    The home is empty for somebody who lives elsewhere. `entitlement_id` is their entry on the roll that was
    asked about, if they have one.
    """

    person_id: UUID
    name: str
    home_zh: str
    home_en: str
    born_in: int
    entitlement_id: UUID | None = None


class FoundElectors(msgspec.Struct, frozen=True, kw_only=True):
    """The first electors that a search finds; `more` says whether there are others."""

    items: tuple[FoundElector, ...]
    more: bool = False


class EntitlementOwner(msgspec.Struct, frozen=True, kw_only=True):
    """The flats of an entitlement, and the `names` of those who gave the caller a mandate for it."""

    names: tuple[str, ...]
    addresses: tuple[Name, ...]


class SigningLine(msgspec.Struct, frozen=True, kw_only=True):
    """A line of a signing list 签到名册: an elector, or the adults of a household, and their `proxy`.

    If any of them has died or left since the roll was compiled, `departures` has an item for each of the
    `names`. With `has_lapsed_proxy`, a mandate was given that can no longer be used.
    """

    entitlement_id: UUID
    home_zh: str
    home_en: str
    names: tuple[str, ...]
    proxy: str | None = None
    departures: tuple[Departure | None, ...] | msgspec.UnsetType = msgspec.UNSET
    has_lapsed_proxy: bool | msgspec.UnsetType = msgspec.UNSET


class SigningList(msgspec.Struct, frozen=True, kw_only=True):
    """The signing list of a ballot box, in the order of addresses."""

    items: tuple[SigningLine, ...]
    edition: int = 0


class RulingGround(StrEnum):
    """Why an election committee adds somebody to its roll, or strikes them from it."""

    HUKOU = "hukou"  # 户籍在本社区
    COMMUNITY_WORKER = "community_worker"  # 社区工作者
    VOTES_ELSEWHERE = "votes_elsewhere"  # 在其他地方参加选举
    DEPRIVED_OF_RIGHTS = "deprived_of_rights"  # 被剥夺政治权利
    MOVED = "moved"  # 已迁出
    DIED = "died"  # 已去世


ADDING_GROUNDS = frozenset({RulingGround.HUKOU, RulingGround.COMMUNITY_WORKER})


class RulingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A ruling on the roll, and whom it is about."""

    ruling_id: UUID
    person_id: UUID


class RulingView(msgspec.Struct, frozen=True, kw_only=True):
    """A ruling on the roll. `made_by` and `revoked_by` are names of members of the election committee."""

    ruling_id: UUID
    person_id: UUID
    name: str
    ground: RulingGround
    reason: str
    working_since: date | None
    made_by: str
    made_at: datetime
    revoked_by: str | None
    revoked_at: datetime | None
    revocation_reason: str | None


class RulingList(msgspec.Struct, frozen=True, kw_only=True):
    """An election's rulings, newest first, and whether any is newer than the roll that was asked about."""

    items: tuple[RulingView, ...]
    is_roll_outdated: bool


class MemberInvitation(msgspec.Struct, frozen=True, kw_only=True):
    """An invitation to set the password of `login`. Its `link` and `qr` picture are shown only here."""

    login: str
    link: str
    qr: str
    expires_at: datetime
