"""The commands that open, run and end an incident 突发事件."""

from datetime import datetime
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.commands.cases import Buildings, IntakeCommand
from contracts.intake.views.incidents import IncidentReceipt, Supply
from contracts.limits import Code, Version, described, limited
from contracts.readers import Readers, read_by

_Title = Annotated[str, limited(minLength=2, maxLength=60), read_by(Readers.PUBLIC)]
_Text = Annotated[str, limited(minLength=1, maxLength=300)]
_Places = Annotated[tuple[Code, ...], limited(minItems=1, maxItems=200)]


class IncidentTerms(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """What has failed, who repairs it, and in which communities, grids or buildings."""

    title: _Title
    category: Code
    lead: Code
    places: _Places
    supply: (
        Annotated[Supply, described("By default it follows from the title, category and text.")] | None
    ) = None


class IncidentCommand(IntakeCommand[IncidentReceipt]):
    """A command about one incident."""

    command_id: UUID
    incident_id: UUID


class OpenIncident(IncidentCommand):
    """Open an incident.

    The lead department gets a single order, the residents of the area are notified, and matching reports join
    the incident. Anybody can read the title and `text`. If `starts_at` is in the future, the incident is
    announced now and opens at that time. Reports join from `starts_at` on, which is by default the time of
    the first recent report.
    """

    method: ClassVar[str] = "open_incident"
    terms: IncidentTerms
    text: Annotated[_Text, read_by(Readers.PUBLIC)]
    estimate: datetime | None = None
    starts_at: datetime | None = None
    urgent: Annotated[bool, described("Whether it is announced as a danger, also at night.")] = False
    proposal: Annotated[UUID, described("The proposal that this incident settles.")] | None = None
    excluded: Annotated[
        tuple[UUID, ...], limited(maxItems=500), described("Reports that are not to join the incident.")
    ] = ()


class ChangeIncident(IncidentCommand):
    """Correct an incident's title, supply or area. Reports from places that are removed go back to triage."""

    method: ClassVar[str] = "change_incident"
    title: _Title
    places: _Places
    supply: Annotated[Supply, described("By default it stays, unless a new title names another.")] | None = (
        None
    )
    absorbs: (
        Annotated[UUID, described("A planned outage whose places and work this open incident takes over.")]
        | None
    ) = None
    expected_version: Version | None = None


class PostIncidentUpdate(IncidentCommand):
    """Publish a progress update. `estimate` replaces the previous one; omit it if the end is unknown."""

    method: ClassVar[str] = "post_incident_update"
    text: Annotated[_Text, read_by(Readers.PUBLIC)]
    estimate: datetime | None = None


class EndIncident(IncidentCommand):
    """End an incident, in all its places or in some, or resume it where it was ended too early.

    The `restored` places become restored, except those in `still_affected`, which stay or become affected.
    Other places stay as they are. Both lists take communities, grids and buildings of the incident's area.
    `text` is public. Only the residents and reporters of places that change are told, and the reporters of
    restored places are shown `text` and asked whether the problem is fixed.

    While a place is affected, the incident is `open` and has one open order: if the lead has completed its
    order, it gets another. The last place can be restored only after the order is completed. An ended
    incident can be resumed for 15 days; without `still_affected`, this only corrects its text.
    """

    method: ClassVar[str] = "end_incident"
    text: Annotated[_Text, read_by(Readers.PUBLIC)]
    restored: (
        Annotated[Buildings, described("By default the whole area. Send an empty list to restore nothing.")]
        | None
    ) = None
    still_affected: Buildings = ()
    estimate: (
        Annotated[datetime, described("For the places that are still affected. By default it is unchanged.")]
        | None
    ) = None


class DismissIncident(IncidentCommand):
    """Dismiss a proposal, or call off an incident: its order is recalled, its reports go back to triage."""

    method: ClassVar[str] = "dismiss_incident"
    reason: Annotated[_Text, read_by(Readers.HANDLERS)]


class NoteOnIncident(IncidentCommand):
    """Write a note for colleagues and the next shift. Neither the public nor the lead reads it."""

    method: ClassVar[str] = "note_on_incident"
    text: Annotated[str, limited(minLength=1, maxLength=2000), read_by(Readers.STAFF)]
