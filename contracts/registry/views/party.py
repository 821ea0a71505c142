"""Views of Party secretaries, branches and groups, and members' offers to serve 双重管理.

An offer is seen by its member, by the secretary of the community, and by that of the member's own
organisation. Nobody is listed who has not made one.
"""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.views.organisation import BranchView


class OfferState(StrEnum):
    """Where an offer stands."""

    OFFERED = "offered"  # 已报到
    ACTIVE = "active"  # 服务中
    ENDED = "ended"  # 已结束


class PartyReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The day on which something was recorded. It names nothing, since receipts are kept."""

    day: date


class PartyService(msgspec.Struct, frozen=True, kw_only=True):
    """What a member has done on a day."""

    day: date
    what: str
    minutes: int


class OfferView(msgspec.Struct, frozen=True, kw_only=True):
    """An offer of a member."""

    offer_id: UUID
    name: str
    state: OfferState
    community: str
    home: str | None
    offer: str
    reach: str
    certificate: str | None
    as_volunteer: bool
    services: tuple[PartyService, ...]


class Offers(msgspec.Struct, frozen=True, kw_only=True):
    """Your own offers, and the departments whose secretaries can follow one."""

    homes: tuple[str, ...]
    items: tuple[OfferView, ...]


class PartyWork(msgspec.Struct, frozen=True, kw_only=True):
    """What the secretary of `organisation` sees; `used` of its offers have led to a service."""

    organisation: str
    is_community: bool
    branches: tuple[BranchView, ...]
    groups: tuple[BranchView, ...]
    used: int
    offers: tuple[OfferView, ...]
