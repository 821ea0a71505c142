"""Views of votes 表决."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.governance.views.actions import DecisionAction
from contracts.governance.views.courtyard import ConcernedPlace
from contracts.governance.views.departures import DepartedPerson
from contracts.governance.views.elections import (
    CandidateView,
    Elected,
    Office,
    OwnMandate,
    PostResult,
    PostSeats,
    RunOff,
)
from contracts.governance.views.rules import DecisionRule, Outcome, Subject
from contracts.registry.views.electors import EntitlementOwner
from contracts.vocabulary import RollKind


class BallotMode(StrEnum):
    """Whether ballots are open or secret. docs/user/ballot-secrecy.md has the limits of each mode."""

    OPEN = "open"  # 记名
    SECRET = "secret"  # 无记名  # noqa: S105 - a mode, nobody's secret


class Standing(StrEnum):
    """Whether a ballot is counted."""

    COUNTED = "counted"  # 已计入
    QUARANTINED = "quarantined"  # 存疑: co-owners disagree, and count as absent
    AGREED = "agreed"  # 已一致: counts by the other co-owner's ballot, and has no receipt of its own


class CoOwner(StrEnum):
    """How a co-owner has already used a shared entitlement in an open vote; the caller can respond."""

    VOTED = "voted"  # 已投票: whoever chooses otherwise contradicts them
    DISAGREES = "disagrees"  # 意见不同: whoever chooses the same as the other agrees


class About(StrEnum):
    """The target of an objection: the roll, the result, or how an election is run."""

    ROLL = "roll"  # 名册
    RESULT = "result"  # 结果
    CONDUCT = "conduct"  # 选举过程


class VoteReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a vote after a command."""

    vote_id: UUID
    state: str
    version: int


class CertifiedVote(VoteReceipt, frozen=True, kw_only=True):
    """The state of a certified vote, and the cases created from it."""

    cases: tuple[UUID, ...]


class ObjectionReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An objection; `upheld` is None until it is answered."""

    objection_id: UUID
    vote_id: UUID
    about: About
    upheld: bool | None


class BallotReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The receipt of a ballot, without its choice."""

    vote_id: UUID
    entitlement_id: UUID
    standing: Standing


class RollView(msgspec.Struct, frozen=True, kw_only=True):
    """The roll of a vote: number of entries, area and root (hex). `fault` says why it cannot be used."""

    roll_id: UUID
    kind: RollKind
    as_of: date
    count: int | None
    area_hundredths_m2: int | None
    root: str | None
    fault: str | None
    answered_at: datetime | None
    frozen_at: datetime | None


class VoteStep(msgspec.Struct, frozen=True, kw_only=True):
    """A step in the history of a vote."""

    at: datetime
    step: str
    state: str


class Totals(msgspec.Struct, frozen=True, kw_only=True):
    """The totals of a vote: ballots and areas (0.01 m2), by option.

    `quarantined` is the number of quarantined entitlements, which count as absent. `invalid` is the number of
    ballots without a valid choice, which count as taking part.
    """

    roll: int
    roll_area_hundredths_m2: int
    ballots: int
    ballots_area_hundredths_m2: int
    options: dict[str, int]
    options_area_hundredths_m2: dict[str, int]
    invalid: int
    quarantined: int


class EarlierCount(msgspec.Struct, frozen=True, kw_only=True):
    """A count that was replaced. `digest` is the digest of its bundle, or null if no bundle was signed."""

    counted_at: datetime
    digest: str | None = None
    totals: Totals | None = None
    outcome: Outcome | None = None
    elected: Elected | None = None


class EarlierNotice(msgspec.Struct, frozen=True, kw_only=True):
    """A notice that was replaced."""

    title: str
    text: str
    opens_at: datetime
    closes_at: datetime
    extended_until: datetime | None = None


class VoteCorrection(msgspec.Struct, frozen=True, kw_only=True):
    """A correction of a vote's `count` or `notice`, with its time and the decision behind it.

    `objection_id` is the objection that caused it.

    `decided_at` and `decided_by` are null if there was no decision, which means that ballots were changed
    directly in the database.
    """

    decided_at: datetime | None = None
    decided_by: str | None = None
    objection_id: UUID | None = None
    reason: str | None = None
    count: EarlierCount | None = None
    notice: EarlierNotice | None = None


class VoteItem(msgspec.Struct, frozen=True, kw_only=True):
    """Work that a certified vote has given to a department, and its case."""

    case_id: UUID
    grid: str
    category: str
    text: str


class AnsweredObjection(msgspec.Struct, frozen=True, kw_only=True):
    """An objection as published: without its text, but with its answer.

    `due_at` is when the answer is due, null if the rule sets no time for it.
    """

    objection_id: UUID
    about: About
    raised_at: datetime
    due_at: datetime | None
    upheld: bool | None
    reason: str | None
    answered_at: datetime | None


class ObjectionView(AnsweredObjection, frozen=True, kw_only=True):
    """An objection with its text, for the author and for those who answer it.

    Only the committee, which answers it, sees the `objector_id`. An objection that was made `in_person` has
    no `objector_id`, and `mine` is true for the account that recorded it.
    """

    text: str
    mine: bool
    objector_id: UUID | None = None
    in_person: bool = False


class Objections(msgspec.Struct, frozen=True, kw_only=True):
    """The objections that the caller may read, oldest first."""

    items: tuple[ObjectionView, ...]


class VoteSummary(msgspec.Struct, frozen=True, kw_only=True):
    """A vote in a list, with totals and outcome once they are published."""

    vote_id: UUID
    place: str
    community: str
    subject: Subject
    roll_kind: RollKind
    mode: BallotMode
    title: str
    state: str
    rule: str | None
    drafted_at: datetime
    opens_at: datetime | None
    closes_at: datetime | None
    published_at: datetime | None
    totals: Totals | None
    outcome: Outcome | None
    election_id: UUID | None = None


class VoteView(VoteSummary, frozen=True, kw_only=True):
    """A vote as published.

    For an election, `elected` is the outcome and `run_off` is the run-off that follows from it.
    `roll_objections_until` is the deadline for objections to the published roll. `doubted_subjects` lists the
    subjects that the wording of the question suggests, although the committee has named a different subject
    or none. `places` are the parts of `place` that vote, if not all of it does; the gateway names them in
    `concerned`. An `automatic` vote is counted and published without a further command. `followed_by` is the
    latest vote that repeats this one or is its run-off, unless that was voided. `open_steps` are the steps
    that residents can take now. A recall that the district leads has `district_leads_since`.

    A round of a committee's election has an `election_id` and `posts`; `seats` and `elected` add up the
    posts. A vote with ballot boxes has `polls_open_at`, and takes online ballots only if it has
    `online_until`. If fewer than `min_online_ballots` are cast by then, they are destroyed unopened and their
    voters vote on paper; `destroyed_ballots` is their number.
    """

    text: str
    options: tuple[str, ...]
    seats: int
    important: bool
    studied_on: date | None
    topic_id: UUID | None
    repeats: UUID | None
    rule_data: DecisionRule | None
    rule_hash: str | None
    roll: RollView | None
    extended_until: datetime | None
    participated: int
    void_reason: str | None
    run_off_of: UUID | None
    candidates: tuple[CandidateView, ...]
    elected: Elected | None
    run_off: RunOff | None
    office: Office | None = None
    items: tuple[VoteItem, ...]
    objections: tuple[AnsweredObjection, ...]
    steps: tuple[VoteStep, ...]
    version: int
    corrections: tuple[VoteCorrection, ...] = ()
    topic_subject: str | None = None
    doubted_subjects: tuple[str, ...] = ()
    roll_objections_until: datetime | None = None
    open_steps: tuple[str, ...] = ()
    places: tuple[str, ...] = ()
    concerned: tuple[ConcernedPlace, ...] = ()
    automatic: bool = False
    followed_by: UUID | None = None
    district_leads_since: datetime | None = None
    posts: tuple[PostSeats, ...] = ()
    post_results: tuple[PostResult, ...] = ()
    polls_open_at: datetime | None = None
    online_until: datetime | None = None
    min_online_ballots: int = 0
    destroyed_ballots: int = 0


class PreliminaryResult(msgspec.Struct, frozen=True, kw_only=True):
    """A count that has ended and is not published yet."""

    totals: Totals
    outcome: Outcome
    elected: Elected | None


class VoteActions(msgspec.Struct, frozen=True, kw_only=True):
    """The steps that the caller may take on a vote.

    `next` is the step that advances the vote; it is null while the vote is waiting and at its end.
    `study` is the opinion of the Party organisation, which only the vote's own committee gets. It also gets
    `departed`: the candidates and the parties to unused mandates who have died or left.
    """

    vote_id: UUID
    version: int
    next: str | None
    actions: tuple[DecisionAction, ...]
    preliminary: PreliminaryResult | None = None
    study: str | None = None
    departed: tuple[DepartedPerson, ...] | msgspec.UnsetType = msgspec.UNSET


class VotePage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of votes, newest first."""

    items: tuple[VoteSummary, ...]
    next_cursor: str | None


class EntitlementView(msgspec.Struct, frozen=True, kw_only=True):
    """An entitlement that the caller can use. `participated` says whether any elector has used it already.

    `by_mandate` says whether the entitlement belongs to absent electors, the `givers`. If `co_owner` is set,
    you can still vote. In an open vote, `proxy_choice` is what your proxy has cast online, and `read_as` is
    what the clerks have read from a paper ballot; it is empty if that ballot is invalid.

    `owner` is given to a proxy, and to anybody with several entitlements. It is missing while the register
    does not answer, for a caller who has yet to prove their identity, and in a secret vote that is not
    running.
    """

    entitlement_id: UUID
    area_hundredths_m2: int
    participated: bool
    by_mandate: bool
    co_owner: CoOwner | None = None
    read_as: tuple[str, ...] | None = None
    proxy_choice: tuple[str, ...] | None = None
    givers: tuple[UUID, ...] = ()
    owner: EntitlementOwner | None = None


class Entitlements(msgspec.Struct, frozen=True, kw_only=True):
    """The caller's entitlements in a vote.

    If `phone_unconfirmed` is true, the caller can vote only on paper. `box` is the number of the ballot box
    on whose list the caller is.
    """

    vote_id: UUID
    items: tuple[EntitlementView, ...]
    mandates: tuple[OwnMandate, ...] = ()
    phone_unconfirmed: bool | msgspec.UnsetType = msgspec.UNSET
    box: int | msgspec.UnsetType = msgspec.UNSET


class Audience(StrEnum):
    """The readers of a bundle. Only electors get the ballots of an open vote."""

    PUBLIC = "public"  # 公众
    ELECTORS = "electors"  # 本次表决的表决权人


class BundleView(msgspec.Struct, frozen=True, kw_only=True):
    """The hashes (hex) of a bundle that the notice board shows, and the size and number of parts of its file.

    `digest` covers everything that was signed, `sha256` the bytes of the file.
    """

    vote_id: UUID
    audience: Audience
    digest: str
    ballots_root: str
    key: str
    sha256: str
    size_bytes: int
    parts: int


class BundlePart(msgspec.Struct, frozen=True, kw_only=True):
    """A part of a bundle's file."""

    content: bytes


class VoteTitles(msgspec.Struct, frozen=True, kw_only=True):
    """The titles of votes by their ids."""

    titles: dict[UUID, str]
