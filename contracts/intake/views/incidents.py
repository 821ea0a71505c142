"""Incidents 突发事件: one failure that affects many homes."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec


class IncidentState(StrEnum):
    """The state of an incident."""

    PROPOSED = "proposed"  # 待确认
    PLANNED = "planned"  # 计划中
    OPEN = "open"  # 处置中
    ENDED = "ended"  # 已结束
    DISMISSED = "dismissed"  # 已撤销


class Supply(StrEnum):
    """The supply that an incident cuts off."""

    WATER = "water"  # 停水
    POWER = "power"  # 停电
    HEATING = "heating"  # 停暖
    GAS = "gas"  # 停气
    NONE = "none"  # 不涉及停供, as in a flood


class IncidentLogKind(StrEnum):
    """What an entry of an incident's log records."""

    PROPOSED = "proposed"
    OPENED = "opened"
    CHANGED = "changed"
    UPDATE = "update"
    ESTIMATE_PASSED = "estimate_passed"
    NOTE = "note"
    ENDED = "ended"
    DISMISSED = "dismissed"


class IncidentUpdate(msgspec.Struct, frozen=True, kw_only=True):
    """A public update with the expected end of the failure. Without a `department`, the centre wrote it."""

    at: datetime
    text: str
    estimate: datetime | None = None
    department: str | None = None


class PublicIncident(msgspec.Struct, frozen=True, kw_only=True):
    """The public view of an incident. Its main case has the same id and `number`, once it is open.

    `places` are the affected communities, grids and buildings; `grids` and `communities` are all the grids
    and communities that those places overlap. Once the incident has ended, `latest` is the result.

    `still_affected` and `restored` divide the area between them, each in the largest places that fit: a
    building is restored if it, its grid or its community is in `restored`. The state is `open` as long as
    anything is affected, and the estimate is for those places. Both are empty unless the incident is open
    or has ended. `resumed_at` is when the work last turned out to be unfinished.
    `households` is the number of homes that have reported it; only the public routes give it. They
    also give, until the end, the `earlier` updates that people wrote, the latest first, and after the end the
    places that were `restored_last`.
    """

    incident_id: UUID
    number: str
    state: IncidentState
    title: str
    category: str
    supply: Supply = Supply.NONE
    lead: str
    places: tuple[str, ...]
    grids: tuple[str, ...] = ()
    communities: tuple[str, ...]
    starts_at: datetime
    latest: IncidentUpdate | None
    estimate_passed: bool
    ended_at: datetime | None
    still_affected: tuple[str, ...] = ()
    restored: tuple[str, ...] = ()
    resumed_at: datetime | None = None
    households: int | msgspec.UnsetType = msgspec.UNSET
    earlier: tuple[IncidentUpdate, ...] | msgspec.UnsetType = msgspec.UNSET
    restored_last: tuple[str, ...] | msgspec.UnsetType = msgspec.UNSET


class PublicIncidents(msgspec.Struct, frozen=True, kw_only=True):
    """Open and planned incidents, the earliest first."""

    items: tuple[PublicIncident, ...]


class ProposedReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report that seems to be part of a proposed incident."""

    case_id: UUID
    community: str
    grid: str
    building: str | None
    excerpt: str
    signed: bool


class IncidentProposal(msgspec.Struct, frozen=True, kw_only=True):
    """A burst of similar reports. `similar` is an open incident of its supply or category."""

    incident_id: UUID
    category: str
    supply: Supply = Supply.NONE
    lead: str
    starts_at: datetime
    reports: tuple[ProposedReport, ...]
    similar: PublicIncident | None = None


class HeldOutage(msgspec.Struct, frozen=True, kw_only=True):
    """A `planned` outage that has not begun on time, because a similar incident is `running` there."""

    planned: PublicIncident
    running: PublicIncident


class IncidentProposals(msgspec.Struct, frozen=True, kw_only=True):
    """The proposals that wait for a dispatcher, the largest first, and the planned outages that do."""

    items: tuple[IncidentProposal, ...]
    held: tuple[HeldOutage, ...] = ()


class IncidentReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of an incident after a command."""

    incident_id: UUID
    state: IncidentState
    version: int


class IncidentLogEntry(msgspec.Struct, frozen=True, kw_only=True):
    """One entry of an incident's log; `actor` is an account.

    An `update` names the places that it has `restored`, and those in which it has `resumed` the incident.
    If the system wrote it, `text` gives the cause.
    """

    at: datetime
    kind: IncidentLogKind
    role: str
    actor: UUID | None
    text: str = ""
    estimate: datetime | None = None
    department: str | None = None
    restored: tuple[str, ...] = ()
    resumed: tuple[str, ...] = ()
