"""Governance's events: resolutions, requests for rolls, and notifications about votes.

For a resolution, the subject is the id of the conference item and the ordering key is the case id. For a
roll, both are the roll's id. All events about a vote have the vote's id as their ordering key.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.governance.views.votes import About
from contracts.vocabulary import CourtyardNews, Post, RollKind


class ResolutionAdopted(msgspec.Struct, frozen=True, kw_only=True):
    """The joint conference has named a lead department and a date; the case is reopened."""

    type: ClassVar[str] = "governance.resolution.adopted.v1"
    resolution_id: UUID
    item_id: UUID
    meeting_id: UUID
    case_id: UUID
    lead: str
    due_on: date
    at: datetime


class ResolutionDeclined(msgspec.Struct, frozen=True, kw_only=True):
    """The joint conference has closed the case; its reason is published."""

    type: ClassVar[str] = "governance.resolution.declined.v1"
    resolution_id: UUID
    item_id: UUID
    meeting_id: UUID
    case_id: UUID
    at: datetime


class ResolutionCertified(msgspec.Struct, frozen=True, kw_only=True):
    """A resolution with an action for a department, which becomes the case `case_id`.

    `owner_id` is the account that is responsible for the resolution and is asked about the result. `due_on`
    is the day by which the work is to be done, if the resolution names one. `meaning` is the one that the
    category's code had when it was chosen, unless that is the first. `lead` is the department that a joint
    conference has named.
    """

    type: ClassVar[str] = "governance.resolution.certified.v1"
    resolution_id: UUID
    meeting_id: UUID
    case_id: UUID
    grid: str
    category: str
    owner_id: UUID
    at: datetime
    due_on: date | None = None
    meaning: int | msgspec.UnsetType = msgspec.UNSET
    lead: str | msgspec.UnsetType = msgspec.UNSET


class RollRequested(msgspec.Struct, frozen=True, kw_only=True):
    """A vote needs the roll 名册 of `place` (a community or a grid) on the day `as_of`.

    If `places` names parts of `place`, the roll lists only the electors of those parts. The roll of an
    election follows its committee's rulings. A roll of representatives lists the persons in `representatives`
    who may vote.
    """

    type: ClassVar[str] = "governance.roll.requested.v1"
    roll_id: UUID
    vote_id: UUID
    place: str
    kind: RollKind
    as_of: date
    at: datetime
    places: tuple[str, ...] = ()
    election_id: UUID | msgspec.UnsetType = msgspec.UNSET
    representatives: tuple[UUID, ...] | msgspec.UnsetType = msgspec.UNSET


class ElectionCommitteeChanged(msgspec.Struct, frozen=True, kw_only=True):
    """An election committee has changed.

    `members` are its current members, and are empty once the election is over. `joined` are the new ones.
    """

    type: ClassVar[str] = "governance.election.committee_changed.v1"
    election_id: UUID
    community: str
    members: tuple[UUID, ...]
    joined: tuple[UUID, ...]
    at: datetime


class ElectedMember(msgspec.Struct, frozen=True, kw_only=True):
    """A person who was elected to a post."""

    person_id: UUID
    post: Post


class CommitteeElected(msgspec.Struct, frozen=True, kw_only=True):
    """就职: the elected `members` take office on `first_day`.

    After a by-election, they serve beside the existing members. `presiding` are the members of the election
    committee, which is dissolved by this event. The handover's ten days count from `result_on`.
    """

    type: ClassVar[str] = "governance.election.committee_elected.v1"
    election_id: UUID
    community: str
    members: tuple[ElectedMember, ...]
    presiding: tuple[UUID, ...]
    is_by_election: bool
    first_day: date
    at: datetime
    result_on: date | msgspec.UnsetType = msgspec.UNSET


class ElectionResultChanged(msgspec.Struct, frozen=True, kw_only=True):
    """An election has had a result since `result_on`, so the members in `presiding` lead the handover.

    `result_on` is null if the result no longer stands.
    """

    type: ClassVar[str] = "governance.election.result_changed.v1"
    election_id: UUID
    community: str
    is_by_election: bool
    result_on: date | None
    presiding: tuple[UUID, ...]


class MembersAppraised(msgspec.Struct, frozen=True, kw_only=True):
    """民主评议: an assembly has appraised these elected members; the highest `version` is in force.

    `failed` are those of `members` whom it found not competent. An appraisal can be withdrawn by a version.
    `by` is the account that recorded this version.
    """

    type: ClassVar[str] = "governance.election.members_appraised.v1"
    assembly_id: UUID
    community: str
    held_at: datetime
    version: int
    members: tuple[UUID, ...]
    failed: tuple[UUID, ...]
    is_withdrawn: bool
    by: UUID | msgspec.UnsetType = msgspec.UNSET


class MemberRecalled(msgspec.Struct, frozen=True, kw_only=True):
    """罢免: a certified vote has ended the post that an election gave to a person."""

    type: ClassVar[str] = "governance.election.member_recalled.v1"
    vote_id: UUID
    election_id: UUID
    person_id: UUID


class ElectionContested(msgspec.Struct, frozen=True, kw_only=True):
    """An election has a new objection.

    The election committee (`presiding`) is notified of an objection to the roll. The district is notified of
    any other objection. If the district upholds an objection, the event is sent again with `upheld`, to
    notify the election committee.
    """

    type: ClassVar[str] = "governance.election.contested.v1"
    election_id: UUID
    vote_id: UUID
    about: About
    presiding: tuple[UUID, ...]
    at: datetime
    upheld: bool = False


class VoteObjectionAnswered(msgspec.Struct, frozen=True, kw_only=True):
    """An objection to a roll or a result was answered; `objector_id` is the account that objected."""

    type: ClassVar[str] = "governance.vote.objection_answered.v1"
    vote_id: UUID
    objection_id: UUID
    objector_id: UUID
    about: About
    upheld: bool
    at: datetime


class VoteNotCounted(msgspec.Struct, frozen=True, kw_only=True):
    """A vote of `community` closed a day ago, and nobody has begun to count it. Sent once for each vote.

    In an election, the members of the election committee (`presiding`) are notified.
    """

    type: ClassVar[str] = "governance.vote.not_counted.v1"
    vote_id: UUID
    community: str
    closed_at: datetime
    at: datetime
    presiding: tuple[UUID, ...] | msgspec.UnsetType = msgspec.UNSET


class OnlineBallotsDestroyed(msgspec.Struct, frozen=True, kw_only=True):
    """A vote's online ballots were destroyed, because they were too few to stay secret.

    `persons` are the electors of those ballots, and their proxies.
    """

    type: ClassVar[str] = "governance.vote.online_ballots_destroyed.v1"
    vote_id: UUID
    persons: tuple[UUID, ...]
    at: datetime


class VoterEvent(msgspec.Struct, frozen=True, kw_only=True):
    """The base class of events that lead to a message to everyone on a vote's roll."""

    type: ClassVar[str]
    vote_id: UUID
    roll_id: UUID
    at: datetime


class VoteAnnounced(VoterEvent, frozen=True, kw_only=True):
    """公告: the vote's opening time was announced."""

    type: ClassVar[str] = "governance.vote.announced.v1"


class VoteNoticeCorrected(VoterEvent, frozen=True, kw_only=True):
    """更正公告: the times or the wording of a vote have changed."""

    type: ClassVar[str] = "governance.vote.notice_corrected.v1"


class VoteNoticeVoided(VoterEvent, frozen=True, kw_only=True):
    """The notice is void, because an objection to the roll was upheld. The vote will be announced again."""

    type: ClassVar[str] = "governance.vote.notice_voided.v1"


class VoteVoided(VoterEvent, frozen=True, kw_only=True):
    """宣告无效: an announced vote was declared void."""

    type: ClassVar[str] = "governance.vote.voided.v1"


class VoteResultPublished(VoterEvent, frozen=True, kw_only=True):
    """公示结果: objections are possible from now on. The event is sent again after a recount."""

    type: ClassVar[str] = "governance.vote.result_published.v1"


class DecisionMoved(msgspec.Struct, frozen=True, kw_only=True):
    """A topic, hearing, assembly or vote of `community` has taken a step. Not sent for single ballots."""

    type: ClassVar[str] = "governance.decision.moved.v1"
    decision_id: UUID
    community: str
    at: datetime


class TopicNews(StrEnum):
    """The kind of news about a topic."""

    ADMITTED = "admitted"
    DECLINED = "declined"
    CONSULTED = "consulted"
    HEARING_ANNOUNCED = "hearing_announced"
    HEARING_CANCELLED = "hearing_cancelled"
    HEARD = "heard"
    HANDED_ON = "handed_on"
    NO_ACTION = "no_action"
    ADOPTED = "adopted"
    REJECTED = "rejected"
    COMPLETED = "completed"
    # No work is left, but some of it was refused, cancelled or merged into another case.
    WORK_ENDED = "work_ended"


class TopicAdvanced(msgspec.Struct, frozen=True, kw_only=True):
    """A topic has news for `persons`, who have raised or supported it."""

    type: ClassVar[str] = "governance.topic.advanced.v1"
    topic_id: UUID
    news: TopicNews
    persons: tuple[UUID, ...]
    at: datetime


class CourtyardChanged(msgspec.Struct, frozen=True, kw_only=True):
    """A consultation or a small hearing has news for those who live in `places`."""

    type: ClassVar[str] = "governance.courtyard.changed.v1"
    matter_id: UUID
    news: CourtyardNews
    places: tuple[str, ...]
    at: datetime


class TaskNews(StrEnum):
    """The kind of news about a task."""

    GIVEN = "given"
    DONE = "done"
    REOPENED = "reopened"
    DISPUTED = "disputed"
    RETRACTED = "retracted"
    REFERRED = "referred"
    RULED = "ruled"
    RELEASED = "released"


class TaskChanged(msgspec.Struct, frozen=True, kw_only=True):
    """The account `by` has assigned or changed a task.

    `for_clerks` is true if the task asks for a check or a list.
    """

    type: ClassVar[str] = "governance.task.changed.v1"
    task_id: UUID
    news: TaskNews
    community: str
    department: str
    by: UUID
    at: datetime
    for_clerks: bool | msgspec.UnsetType = msgspec.UNSET


class MeetingNews(StrEnum):
    """The kind of news about a joint conference."""

    CONVENED = "convened"
    CORRECTED = "corrected"
    REPLIED = "replied"
    CLOSED = "closed"
    CALLED_OFF = "called_off"


class MeetingChanged(msgspec.Struct, frozen=True, kw_only=True):
    """A joint conference has news for the committees of `communities`, or one of them has replied."""

    type: ClassVar[str] = "governance.meeting.changed.v1"
    meeting_id: UUID
    news: MeetingNews
    communities: tuple[str, ...]
    at: datetime


class NamingMatter(StrEnum):
    """The kind of open matter that names a person."""

    REGISTER = "register"
    ASSEMBLY = "assembly"
    HEARING = "hearing"
    VOTE = "vote"
    ELECTION = "election"
    # The person holds the mandates of those who are told.
    MANDATE = "mandate"


class NamedPersonChanged(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who is named in an open matter has died or left, or `is_back`.

    The event does not say who; the matter's page does. The staff who run the matter are to be told, and so
    are `persons`.
    """

    type: ClassVar[str] = "governance.departure.noticed.v1"
    matter: NamingMatter
    matter_id: UUID
    community: str
    persons: tuple[UUID, ...]
    is_back: bool
    at: datetime


class MandateRecorded(msgspec.Struct, frozen=True, kw_only=True):
    """登记委托: staff have recorded a mandate. Its `giver` is to be told, who may never have signed it."""

    type: ClassVar[str] = "governance.vote.mandate_recorded.v1"
    vote_id: UUID
    giver: UUID
    at: datetime


class MatterStranded(msgspec.Struct, frozen=True, kw_only=True):
    """A community was dissolved while it had a register of representatives or a running election.

    The `heir`'s committee is to be told of the register, and the district and `persons` of the election.
    """

    type: ClassVar[str] = "governance.departure.community_dissolved.v1"
    matter: NamingMatter
    matter_id: UUID
    heir: str
    persons: tuple[UUID, ...]
    at: datetime


ALL = (
    ResolutionAdopted,
    ResolutionDeclined,
    ResolutionCertified,
    RollRequested,
    ElectionCommitteeChanged,
    CommitteeElected,
    ElectionResultChanged,
    MembersAppraised,
    MemberRecalled,
    ElectionContested,
    VoteObjectionAnswered,
    VoteNotCounted,
    OnlineBallotsDestroyed,
    VoteAnnounced,
    VoteNoticeCorrected,
    VoteNoticeVoided,
    VoteVoided,
    VoteResultPublished,
    DecisionMoved,
    TopicAdvanced,
    CourtyardChanged,
    TaskChanged,
    MeetingChanged,
    NamedPersonChanged,
    MandateRecorded,
    MatterStranded,
)
