"""Views of residents' committees in office, their handovers, and supervisory committees 居务监督委员会."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.changes import Departure
from contracts.vocabulary import Post


class HandoverSubject(StrEnum):
    """What a residents' committee hands over to the next one (居委会组织法, article 25)."""

    SEAL = "seal"  # 印章
    PREMISES = "premises"  # 办公场所
    FUNDS = "funds"  # 财务账目和资金
    ASSETS = "assets"  # 资产
    FILES = "files"  # 档案资料
    OPEN_MATTERS = "open_matters"  # 未办结事项


class InvitationWay(StrEnum):
    """How the invitation to a committee account is delivered."""

    COLLECTED = "collected"  # by its owner, signed in as a resident
    LETTER = "letter"  # printed by the election committee or the district


class Officer(msgspec.Struct, frozen=True, kw_only=True):
    """An elected member of a residents' committee, as published.

    `last_day` is null after a by-election to a committee whose own election is not on record.
    """

    name: str
    post: Post
    first_day: date
    last_day: date | None


class SupervisoryCommittee(msgspec.Struct, frozen=True, kw_only=True):
    """The members of a supervisory committee, its chair first, and the assembly that chose them."""

    names: tuple[str, ...]
    assembly_id: UUID
    chosen_on: date


class InvitationRecord(msgspec.Struct, frozen=True, kw_only=True):
    """An invitation that was issued, and the name of who asked for it."""

    at: datetime
    way: InvitationWay
    by: str


class PostEndingView(msgspec.Struct, frozen=True, kw_only=True):
    """A record that a committee member has left their post, which a second person must confirm by `due_on`.

    `may_confirm` and `may_reject` say what the caller may do.
    """

    reason: str
    due_on: date
    may_confirm: bool
    may_reject: bool


class PostView(msgspec.Struct, frozen=True, kw_only=True):
    """A winner's post and account. `invite_by` is how the caller may issue its invitation, if at all.

    `is_active` is true if the account has a password, and `account_kept` if the account is from an earlier
    election. A serving member who lives outside the community has a `departure`.
    """

    person_id: UUID
    name: str
    post: Post
    is_serving: bool
    ended_on: date | None
    ended_for: str | None
    is_active: bool
    account_kept: bool
    is_yours: bool
    invitations: tuple[InvitationRecord, ...]
    invite_by: InvitationWay | None
    departure: Departure | msgspec.UnsetType = msgspec.UNSET
    ending: PostEndingView | msgspec.UnsetType = msgspec.UNSET


class HandoverNote(msgspec.Struct, frozen=True, kw_only=True):
    """What a member of the election committee or of the new committee has recorded about an item."""

    at: datetime
    by: str
    received: bool
    note: str


class HandoverLine(msgspec.Struct, frozen=True, kw_only=True):
    """An item of a handover; the last of its `notes` is in force."""

    subject: HandoverSubject
    received: bool
    notes: tuple[HandoverNote, ...]


class CommitteeHandover(msgspec.Struct, frozen=True, kw_only=True):
    """工作移交: the handover to a new committee.

    Its `owner` is the chair of the election committee, and the member with the highest post once in office.
    """

    due_on: date
    is_overdue: bool
    owner: str | None
    items: tuple[HandoverLine, ...]
    may_record: bool


class TermView(msgspec.Struct, frozen=True, kw_only=True):
    """The posts that an election has filled. A by-election has a handover only if it elects the director.

    `is_unattended` says that nobody can sign in for the community's committee now. A term that
    `is_coming` has nobody in office yet: it has no `posts`, and `first_day` is the day of the result.
    """

    election_id: UUID
    community: str
    is_by_election: bool
    first_day: date
    last_day: date | None
    posts: tuple[PostView, ...]
    handover: CommitteeHandover | None
    is_unattended: bool
    is_coming: bool | msgspec.UnsetType = msgspec.UNSET


class DepartedSupervisor(msgspec.Struct, frozen=True, kw_only=True):
    """A supervisor who has died or lives outside the community, and has not been replaced yet."""

    community: str
    name: str
    departure: Departure


class WaitingSupervisors(SupervisoryCommittee, frozen=True, kw_only=True):
    """A list of supervisors that replaces the present one once a second person confirms it."""

    community: str
    may_confirm: bool


class CommitteeTerms(msgspec.Struct, frozen=True, kw_only=True):
    """Terms of office, newest first."""

    items: tuple[TermView, ...]
    departed_supervisors: tuple[DepartedSupervisor, ...] | msgspec.UnsetType = msgspec.UNSET
    waiting_supervisors: tuple[WaitingSupervisors, ...] | msgspec.UnsetType = msgspec.UNSET


class OwnOffices(msgspec.Struct, frozen=True, kw_only=True):
    """The terms of office in which you have an invitation to collect or to print, or a handover to record.

    `supervised` lists the communities that you supervise. `is_secretary` is set for the Party secretary of a
    community or a department, who may read its Party work.
    """

    terms: tuple[TermView, ...]
    supervised: tuple[str, ...]
    is_secretary: bool | msgspec.UnsetType = msgspec.UNSET


class OfficeInvitation(msgspec.Struct, frozen=True, kw_only=True):
    """The invitation to a winner's committee account. Whoever opens `link` sets its password."""

    account_id: UUID
    login: str
    link: str
    expires_at: datetime


class OfficeHolder(msgspec.Struct, frozen=True, kw_only=True):
    """A member of the sitting committee under their published name; the post may have ended since."""

    person_id: UUID
    account_id: UUID
    name: str
    election_id: UUID
    is_by_election: bool
    first_day: date
    is_serving: bool


class CommitteeReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The community whose committees a command has changed."""

    community: str


class ChoosingAssembly(msgspec.Struct, frozen=True, kw_only=True):
    """What the gateway has found out about the assembly that chose a supervisory committee.

    `on_committee` has the members of the residents' committee by the register of representatives.
    """

    community: str
    held_at: datetime
    has_passed: bool
    is_certified: bool
    on_committee: tuple[UUID, ...] = ()
