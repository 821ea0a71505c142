"""The part of a case that records a danger to life 生命危险. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.categories import Purpose
from contracts.intake.views.danger import DangerStatus

# The fields of `Danger`, by the names that they have in the table of cases and in views.
DANGER_FIELDS = {
    "danger": "is_active",
    "danger_status": "status",
    "danger_due_at": "due_at",
    "beyond_limit": "beyond_limit",
    "rescue_id": "rescue_id",
    "rescue_of": "rescue_of",
    "listen_by": "listen_by",
    "resembles_danger": "resembles",
    "alarm": "alarm",
}


class Alarm(msgspec.Struct, frozen=True, kw_only=True):
    """The details of a danger.

    `since` is when it was raised, and `kind` is the name of the rule that recognised it. `denied` is true if
    the reporter answered No to a `possible` danger. `routed_to` is a category that the case got only because
    of the danger. `escalated_at` is when the duty list was last alerted. A danger that is `in_flood` never
    alerts the duty list. `public` and `purposes` are as in `Recognition`. A `transcribed` danger was
    recognised only in a machine's transcript.
    """

    since: datetime
    kind: str | None = None
    possible: bool = False
    denied: bool = False
    in_flood: bool = False
    routed_to: str | None = None
    escalated_at: datetime | None = None
    public: bool | None = None
    transcribed: bool = False
    purposes: tuple[Purpose, ...] = ()


class Danger(msgspec.Struct, frozen=True, kw_only=True):
    """Whether a case is a danger to life, and how far its rescue has come.

    A danger that no dispatcher has answered by `due_at` counts as confirmed. `status` and `alarm` remain
    after a dismissal. A repair names the case of its rescue in `rescue_id`, and the rescue case names the
    repair in `rescue_of`. A guest's report is `beyond_limit` if it came after the day's limit. A recording
    may describe a danger, so the dispatchers are alerted if nobody has listened to it by `listen_by`.
    A report that `resembles` a danger raises no alarm, but is read first; the mark ends with its triage.
    """

    is_active: bool = False
    status: DangerStatus | None = None
    due_at: datetime | None = None
    alarm: Alarm | None = None
    rescue_id: UUID | None = None
    rescue_of: UUID | None = None
    beyond_limit: bool = False
    listen_by: datetime | None = None
    resembles: bool = False

    @property
    def needs_reader(self) -> bool:
        """Whether a person must read the case before it is dispatched, as it is or resembles a danger."""
        return self.is_active or self.resembles
