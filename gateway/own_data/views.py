"""What a person gets as the copy of their data."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.categories import Meaning
from contracts.dispatch.views import OrderView
from contracts.governance.views.privacy import OwnStatement, OwnVote
from contracts.intake.views.cases import CaseView, HeldEvidence, JoinedReport, Timeline
from contracts.intake.views.hotline import AnsweredQuestion
from contracts.intake.views.outcomes import MergedOutcome
from contracts.intake.views.proceedings import ProceedingView
from contracts.notify.views import MessageView
from contracts.procedures import Procedure
from contracts.registry.views.privacy import PersonRecord


class CaseRecord(msgspec.Struct, frozen=True, kw_only=True):
    """What a case's page shows the person, as the routes of the same names answer it.

    The other party of a mediation has only the `proceeding`, and only a merged report has an `outcome`.
    """

    timeline: Timeline | None = None
    orders: tuple[OrderView, ...] = ()
    proceeding: ProceedingView | None = None
    outcome: MergedOutcome | None = None
    evidence: tuple[HeldEvidence, ...] = ()


class OwnReport(CaseView, frozen=True, kw_only=True):
    """A report as its reporter reads it. `files` are the ids of the photos and other files that they sent."""

    # Unlike in a case, these are always present.
    address: str
    question: str | None
    answer: str | None
    score: int | None
    resolved: bool | None
    files: tuple[UUID, ...]
    procedure: Procedure = Procedure.REPAIR
    meaning: Meaning | msgspec.UnsetType = msgspec.UNSET
    record: CaseRecord


class JoinedCase(JoinedReport, frozen=True, kw_only=True):
    """Another person's case that this person has joined 附议 or is a party to, as far as they may read it."""

    record: CaseRecord


class OwnData(msgspec.Struct, frozen=True, kw_only=True):
    """All data that the services hold on a person at the time `at`.

    `joined` lists other people's reports that the person has joined. `statements` lists the person's comments
    on decisions, and `questions` what the hotline or a window has answered on the spot. If `partial` is true,
    any private matters are left out, because somebody else may be reading.
    """

    at: datetime
    record: PersonRecord
    reports: tuple[OwnReport, ...]
    joined: tuple[JoinedCase, ...]
    votes: tuple[OwnVote, ...]
    statements: tuple[OwnStatement, ...]
    messages: tuple[MessageView, ...]
    questions: tuple[AnsweredQuestion, ...] = ()
    partial: bool = False
