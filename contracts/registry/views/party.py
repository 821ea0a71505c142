"""Views of Party secretaries, branches and groups, and members' offers to serve 双重管理.

An offer is visible to its member and to the secretaries of the community and of the member's own
organisation. Members without an offer are not listed.
"""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.views.organisation import BranchView


class OfferState(StrEnum):
    """The state of an offer."""

    OFFERED = "offered"  # 已报到
    ACTIVE = "active"  # 服务中
    ENDED = "ended"  # 已结束


class PartyReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The day on which a command was recorded.

    Receipts are stored, so this receipt deliberately says nothing about the member.
    """

    day: date


class PartyService(msgspec.Struct, frozen=True, kw_only=True):
    """A service that a member performed on a day."""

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
    """Your own offers, and the departments that have a Party secretary to track members' offers."""

    homes: tuple[str, ...]
    items: tuple[OfferView, ...]


class PartyWork(msgspec.Struct, frozen=True, kw_only=True):
    """The secretary's view of `organisation`; `used` counts the offers that have led to a service."""

    organisation: str
    is_community: bool
    branches: tuple[BranchView, ...]
    groups: tuple[BranchView, ...]
    used: int
    offers: tuple[OfferView, ...]
