"""The part of a case that records a danger to life 生命危险. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.intake.views.danger import DangerStatus

# The fields of `Danger`, by the names that they have in the table of cases and in views.
DANGER_FIELDS = {
    "danger": "is_active",
    "danger_status": "status",
    "danger_due_at": "due_at",
    "before_danger": "former_routing",
    "beyond_limit": "beyond_limit",
    "rescue_id": "rescue_id",
    "rescue_of": "rescue_of",
    "listen_by": "listen_by",
    "alarm": "alarm",
}


class Routing(msgspec.Struct, frozen=True, kw_only=True):
    """A category and the department that leads; without a `lead`, the category's own."""

    category: str
    lead: str | None = None


class Alarm(msgspec.Struct, frozen=True, kw_only=True):
    """What is known of a danger: since when, and its `kind`, the name of the rule that recognised it.

    `denied` is the reporter's No to a `possible` danger. `routed_to` is a category that only the danger gave
    the case. `escalated_at` is when it last climbed the duty list, which one `in_flood` does not.
    `public` is as in `Recognition`.
    """

    since: datetime
    kind: str | None = None
    possible: bool = False
    denied: bool = False
    in_flood: bool = False
    routed_to: str | None = None
    escalated_at: datetime | None = None
    public: bool | None = None


class Danger(msgspec.Struct, frozen=True, kw_only=True):
    """Whether a case is a danger to life, and how far its rescue has come.

    A danger that no dispatcher has answered by `due_at` counts as confirmed. `status` and `alarm` remain
    after a dismissal. A repair names the case of its rescue in `rescue_id`, and that case names the repair in
    `rescue_of`. A guest's report is `beyond_limit` if it came after the day's limit. A recording may tell of
    a danger, so one that is still unheard at `listen_by` wakes the dispatchers. `former_routing` is where a
    repair was going before release 0.3.1 or earlier turned it into a rescue.
    """

    is_active: bool = False
    status: DangerStatus | None = None
    due_at: datetime | None = None
    alarm: Alarm | None = None
    rescue_id: UUID | None = None
    rescue_of: UUID | None = None
    beyond_limit: bool = False
    listen_by: datetime | None = None
    former_routing: Routing | None = None
