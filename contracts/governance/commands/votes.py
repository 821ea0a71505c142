"""Commands on votes 表决.

A ballot has no `command_id`: nothing but the ballot itself is stored.
"""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.elections import Office
from contracts.governance.views.rules import Subject
from contracts.governance.views.votes import (
    BallotMode,
    BallotReceipt,
    CertifiedVote,
    ObjectionReceipt,
    VoteReceipt,
)
from contracts.limits import Code, Version, described, limited, words
from contracts.registry.views.committees import OfficeHolder
from contracts.vocabulary import RollKind


class WorkItem(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Work that a vote gives to a department in a grid; it becomes a case. `text` is published."""

    grid: Code
    category: Code
    text: str


Confirmed = Annotated[bool, described("Confirms that an apparent mistake is intended: see `please_confirm`.")]


class VoteRequest[A](GovernanceCommand[A]):
    """The base class of commands on one vote, with any type of receipt.

    `expected_version` is the version that the caller has seen; None skips the check.
    """

    command_id: UUID
    vote_id: UUID
    expected_version: Version | None = None


class VoteCommand(VoteRequest[VoteReceipt]):
    """A command that is answered with the state of the vote."""


class RecallFacts(msgspec.Struct, frozen=True, kw_only=True):
    """What the gateway has found out for a recall: the community's committee and its representatives."""

    members: tuple[OfficeHolder, ...]
    representatives: tuple[UUID, ...]


class VoteContent(GovernanceCommand[VoteReceipt]):
    """The subject of a vote and the way it is decided."""

    worked_out: ClassVar[tuple[str, ...]] = ("found_for_recall",)
    command_id: UUID
    vote_id: UUID
    place: Code
    subject: Subject = Subject.QUESTION
    roll_kind: RollKind
    mode: Annotated[BallotMode, described("Whether it is published who voted how.")]
    title: Annotated[str, words(2, 200)]
    text: Annotated[str, words(2, 5_000, more=": the question as it is put")]
    important: Annotated[
        bool, described("An important matter goes to the community's Party organisation first.")
    ] = False
    topic_id: UUID | None = None
    topic_subject: Annotated[
        Code | None,
        described(
            "One of `GET /topics/subjects`, `other` if none fits; else that of the topic, or what the "
            "question's words name."
        ),
    ] = None
    repeats: Annotated[UUID | None, described("A vote that decided nothing, was rejected or was voided.")] = (
        None
    )
    seats: Annotated[
        int | None,
        limited(minimum=1, maximum=40),
        described("For an election only: how many are elected; for a committee at most nine."),
    ] = None
    office: (
        Annotated[Office, described("For an election only: what it fills; the committee if left out.")]
        | msgspec.UnsetType
    ) = msgspec.UNSET
    run_off_of: Annotated[
        UUID | None, described("For a run-off only: the election whose final result has left seats.")
    ] = None
    places: (
        Annotated[
            tuple[Code, ...],
            limited(minItems=0, maxItems=200),
            described(
                "For a question or an election of representatives: the doorways, buildings, estates or grids "
                "of `place` that vote. A run-off has those of its election."
            ),
        ]
        | UnsetType
    ) = UNSET
    automatic: (
        Annotated[bool, described("Count and publish once no paper ballot can be outstanding.")] | UnsetType
    ) = UNSET
    recalls: (
        Annotated[
            UUID,
            described(
                "For a recall: the member's `person_id` from `GET /committee-terms`. The vote then has a "
                "fixed title, and ends the post if it passes. Without it, the district ends the post."
            ),
        ]
        | UnsetType
    ) = UNSET
    found_for_recall: RecallFacts | UnsetType = UNSET


class DraftVote(VoteContent):
    """草拟: draft a vote of your own community, of one of its grids, or of some `places` in it."""

    method: ClassVar[str] = "draft_vote"


class EditDraft(VoteContent):
    """修改草案: replace the whole content of a draft."""

    method: ClassVar[str] = "edit_draft"
    expected_version: Version | None = None


class TakeBack(VoteCommand):
    """退回上一步: undo the last step before the notice: the study, the rule, the roll or its freezing.

    The step's results are discarded, so that it can be repeated differently.
    """

    method: ClassVar[str] = "take_back"


class RecordStudy(VoteCommand):
    """党组织研究: record the opinion of the Party organisation on an important matter."""

    method: ClassVar[str] = "record_study"
    studied_on: date
    text: Annotated[str, words(2, 5_000)]


class BindRule(VoteCommand):
    """确定规则: choose the rule by which the vote will be decided, by a code such as `CN-2026.residents`.

    The rule's hash is stored with the vote.
    """

    method: ClassVar[str] = "bind_rule"
    rule: Code


class RequestRoll(VoteCommand):
    """编制名册: request the roll as of the day of the vote, up to 90 days ahead.

    The roll lists the current residents who will be eighteen on the day `as_of`, and is published as soon as
    it is complete.

    The roll can be requested again after an objection or a fault. For a day more than a month in the past,
    `confirmed` must be true.
    """

    method: ClassVar[str] = "request_roll"
    as_of: date
    confirmed: Confirmed = False


class FreezeRoll(VoteCommand):
    """锁定名册: freeze the roll; people who move afterwards do not change it."""

    method: ClassVar[str] = "freeze_roll"


class GiveNotice(VoteCommand):
    """公告: announce when the vote opens and closes, and until when it is extended if too few take part.

    If voting lasts less than an hour, or ends more than half a year ahead, `confirmed` must be true.

    A vote with ballot boxes is not extended. Such a vote takes online ballots only if `online_until` is set.
    Its polls then open at `polls_open_at`, at least two days later; otherwise they open at `opens_at`.
    """

    method: ClassVar[str] = "give_notice"
    opens_at: datetime
    closes_at: datetime
    extended_until: datetime | None = None
    confirmed: Confirmed = False
    online_until: datetime | UnsetType = UNSET
    polls_open_at: datetime | UnsetType = UNSET


class CorrectNotice(GiveNotice):
    """更正公告: correct the times or the wording of a vote that is announced but not yet open.

    The correction is published, and the notice period restarts. Omitted fields are left unchanged.
    """

    method: ClassVar[str] = "correct_notice"
    reason: Annotated[str, words(2, 5_000)]
    title: Annotated[str | None, words(2, 200)] = None
    text: Annotated[str | None, words(2, 5_000)] = None


class BeginCount(VoteCommand):
    """开始计票: begin to count after the vote has closed."""

    method: ClassVar[str] = "begin_count"


class FinishCount(VoteCommand):
    """完成计票: finish the count and apply the decision rule to the totals."""

    method: ClassVar[str] = "finish_count"


class PublishResult(VoteCommand):
    """公示结果: publish the preliminary result; from then on, residents can object to it."""

    method: ClassVar[str] = "publish_result"


class RecountVote(VoteCommand):
    """重新计票: count the ballots again, after an objection or on the committee's own initiative.

    If there are paper ballots, the vote is `counting` again: two clerks enter every slip anew, and the count
    is finished as before. The earlier count stays on record. The result is published again.
    """

    method: ClassVar[str] = "recount_vote"
    reason: Annotated[
        str,
        limited(maxLength=5_000),
        described("Published if slips are entered anew. If empty, that of the upheld objection is."),
    ] = ""


class CertifyVote(VoteRequest[CertifiedVote]):
    """确认结果: make a published result final; the work that was decided becomes cases."""

    method: ClassVar[str] = "certify_vote"
    items: Annotated[tuple[WorkItem, ...], limited(maxItems=20)] = ()


class AddWork(VoteRequest[CertifiedVote]):
    """增加交办事项: add work that follows from a certified vote; each item becomes a case."""

    method: ClassVar[str] = "add_work"
    items: Annotated[tuple[WorkItem, ...], limited(minItems=1, maxItems=20)]


class VoidVote(VoteCommand):
    """宣告无效: declare a vote void; the reason is published.

    The committee may send this command until the vote opens. After that, only the guidance centre may.
    """

    method: ClassVar[str] = "void_vote"
    reason: Annotated[str, words(2, 5_000)]


class ObjectToVote(GovernanceCommand[ObjectionReceipt]):
    """提出异议: object to the roll or to the result while it is published.

    Only you and those who answer the objection can read it. The committee and the window record an objection
    that is made in person, and name the objector in its text.
    """

    method: ClassVar[str] = "object_to_vote"
    command_id: UUID
    objection_id: UUID
    vote_id: UUID
    text: Annotated[str, words(2, 5_000)]


class ComplainOfElection(ObjectToVote):
    """选举申诉: complain to the district of how an election is run, until its round is certified.

    Only you and the district can read the complaint; the answer is published. The window records a complaint
    that is made in person.
    """

    method: ClassVar[str] = "complain_of_election"


class AnswerObjection(VoteRequest[ObjectionReceipt]):
    """答复异议: uphold or dismiss an objection; the reason is published.

    If the objection is upheld, the fault has to be corrected before the vote goes on.
    """

    method: ClassVar[str] = "answer_objection"
    objection_id: UUID
    upheld: bool
    reason: Annotated[str, words(2, 5_000)]


class CastBallot(GovernanceCommand[BallotReceipt]):
    """投票: cast a ballot. Choose `ballot_id` and `nonce` at random and keep them: your receipt needs them.

    This command needs no `Idempotency-Key`: no hash and no answer is stored with a ballot, and a repeat is
    refused as `participated`.
    """

    method: ClassVar[str] = "cast_ballot"
    vote_id: UUID
    entitlement_id: UUID
    ballot_id: Annotated[UUID, described("A random UUID, version 4.")]
    choice: Annotated[tuple[str, ...], limited(minItems=1, maxItems=50)]
    nonce: Annotated[str, described("32 random bytes, as 64 hex digits.")]
