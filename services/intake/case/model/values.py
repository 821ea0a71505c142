"""The values of which a case is made. Their fields have the names of its columns. Pure."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.intake.views.absences import AbsenceCause
from contracts.procedures import UNRESTRICTED, Restriction
from contracts.vocabulary import Evidence, Role


class Stage(StrEnum):
    """The stage of a case at which a piece of evidence was added."""

    REPORT = "report"  # 上报
    RESULT = "result"  # 办结
    CHECK = "check"  # 核查


class Document(Evidence, frozen=True, kw_only=True, omit_defaults=True):
    """A piece of evidence, with the stage and cycle in which it was added.

    A recording's `transcript` is a machine's. It is kept here, so that it has the recording's readers and
    goes with it. A recording is `unheard` if it came after the latest text that staff added to the report.
    """

    stage: Stage
    cycle: int
    transcript: str = ""
    unheard: bool = False


class Urging(msgspec.Struct, frozen=True, kw_only=True):
    """催办: how often a case was urged, when it was last urged, and which accounts urged it on that day."""

    times: int
    at: datetime
    by: tuple[UUID, ...]


class Accusation(msgspec.Struct, frozen=True, kw_only=True):
    """Records that a report is, or may be, a complaint about staff, and who is accused.

    `declared` is true if the reporter called it a complaint, and was promised that no local staff would see
    it.
    """

    role: Role | None = None
    department: str | None = None
    declared: bool = False


class AccessScope(msgspec.Struct, frozen=True, kw_only=True):
    """The fields of a case that authorization depends on; `grid` is None if it is unknown.

    `is_call` is true if the hotline took the report.
    """

    grid: str | None
    community: str | None
    reporter_id: UUID | None = None
    submitter_id: UUID | None = None
    departments: tuple[str, ...] = ()
    is_call: bool = False
    restriction: Restriction = UNRESTRICTED


class Interests(msgspec.Struct, frozen=True, kw_only=True):
    """Who has an interest in a case.

    These are the accounts that did the work in any cycle, the staff roles of these accounts, and the staff
    roles of the reporter.
    """

    workers: tuple[UUID, ...] = ()
    worker_roles: tuple[Role, ...] = ()
    reporter_roles: tuple[Role, ...] = ()


class Absence(msgspec.Struct, frozen=True, kw_only=True):
    """Why a person can no longer take part in a case; `cause` is None once they can again."""

    person_id: UUID
    cause: AbsenceCause | None
