"""The immutable incident value. Pure."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec

from contracts.intake.views.incidents import (
    IncidentLogEntry,
    IncidentReceipt,
    IncidentState,
    IncidentUpdate,
    PublicIncident,
)
from services.intake.incident.targets import JoinTarget

_WITHOUT_ESTIMATE = timedelta(hours=2)


class Restoration(msgspec.Struct, frozen=True, kw_only=True):
    """Buildings that were restored together; `position` is the length that the log had then.

    `places` also has the grids that were finished by them, for the reports that name no building.
    """

    at: datetime
    position: int
    places: tuple[str, ...]


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    """Which parts of an incident's area are affected and which restored, as last set at the time `at`."""

    at: datetime
    affected: tuple[str, ...]
    affected_grids: tuple[str, ...]
    restored: tuple[str, ...]
    restorations: tuple[Restoration, ...]

    @property
    def restored_codes(self) -> frozenset[str]:
        """The places of all restorations."""
        return frozenset(code for each in self.restorations for code in each.places)


class Incident(JoinTarget, frozen=True, kw_only=True):
    """An incident 突发事件. From `opened_at` on it has a main case with the same id and `number`.

    `communities` are all communities that its places touch. `ended_at` is also the time of a dismissal.
    `reminded_at` is when staff were last reminded of it. `version` counts the log's entries, and `emitted`
    counts the events. `progress` is None until a part is restored or the incident resumes. `cycle` is the
    last cycle of the main case for which it has resumed.
    """

    title: str
    communities: tuple[str, ...]
    urgent: bool = False
    starts_at: datetime
    opened_at: datetime | None = None
    ended_at: datetime | None = None
    latest: IncidentUpdate | None = None
    reminded_at: datetime | None = None
    roll_call_at: datetime | None = None
    progress: Progress | None = None
    resumed_at: datetime | None = None
    cycle: int = 1
    version: int = 0
    emitted: int = 0

    @property
    def is_public(self) -> bool:
        """Whether the incident was ever announced. A proposal, dismissed or not, was never announced."""
        return self.latest is not None

    @property
    def still_affected(self) -> tuple[str, ...]:
        """The places that are affected, or that were until the incident ended."""
        return self.places if self.progress is None else self.progress.affected

    @property
    def estimate(self) -> datetime | None:
        """When the failure should be over, if that is known."""
        return None if self.latest is None else self.latest.estimate

    @property
    def update_due_at(self) -> datetime | None:
        """When a new estimate is due: at the estimated time, or soon after an update without an estimate."""
        if self.latest is None:
            return None
        if self.latest.estimate is None and self.latest.at == self.resumed_at:
            return self.resumed_at
        return self.latest.estimate or max(self.latest.at, self.starts_at) + _WITHOUT_ESTIMATE

    def is_past_estimate(self, now: datetime) -> bool:
        """Return whether the incident is still open after its estimate."""
        return self.state is IncidentState.OPEN and self.estimate is not None and self.estimate <= now

    def to_public_view(self, now: datetime) -> PublicIncident:
        """Return the fields that anybody may see."""
        restored = self.progress.restored if self.progress else ()
        return PublicIncident(
            incident_id=self.incident_id,
            number=self.number,
            state=self.state,
            title=self.title,
            category=self.category,
            supply=self.supply,
            lead=self.lead,
            places=self.places,
            grids=self.grids,
            communities=self.communities,
            starts_at=self.starts_at,
            latest=self.latest,
            ended_at=self.ended_at,
            still_affected=self.still_affected if self.state is IncidentState.OPEN else (),
            restored=self.places if self.state is IncidentState.ENDED else restored,
            resumed_at=self.resumed_at,
            estimate_passed=self.is_past_estimate(now),
        )

    def receipt(self) -> IncidentReceipt:
        """Return the receipt that answers a command on this incident."""
        return IncidentReceipt(incident_id=self.incident_id, state=self.state, version=self.version)


class LogLine(IncidentLogEntry, frozen=True, kw_only=True):
    """An entry of the log as it is stored; positions start at 1."""

    incident_id: UUID
    position: int
