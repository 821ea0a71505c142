"""Views of co-building agreements 共驻共建协议 between a community and local units."""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.views.rounds import CommitmentState


class AgreementState(StrEnum):
    """The state of an agreement."""

    DRAFT = "draft"  # 草案
    RUNNING = "running"  # 履行中
    RENEWED = "renewed"  # 已续签
    ENDED = "ended"  # 已终止


class AgreementReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An agreement after a command."""

    agreement_id: UUID
    state: AgreementState


class PledgeView(msgspec.Struct, frozen=True, kw_only=True):
    """A promise of an agreement."""

    commitment_id: UUID
    about: str
    due_on: date
    state: CommitmentState
    late: bool
    reason: str | None


class AgreementView(msgspec.Struct, frozen=True, kw_only=True):
    """An agreement. `days_left` is given from 60 days before its end, and is negative afterwards."""

    agreement_id: UUID
    unit: str
    contact: str | None
    state: AgreementState
    starts_on: date
    ends_on: date
    days_left: int | None
    part_time_seat: bool
    reason: str | None
    pledges: tuple[PledgeView, ...]


class Agreements(msgspec.Struct, frozen=True, kw_only=True):
    """A community's agreements, ordered by unit name.

    `kept` counts the pledges that were kept, across all signed agreements. `due` counts those pledges plus
    the pledges that were missed.
    """

    community: str
    kept: int
    due: int
    items: tuple[AgreementView, ...]
