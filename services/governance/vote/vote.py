"""A vote and its parts. Pure."""

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from contracts.governance.commands.elections import Candidate
from contracts.governance.views.elections import (
    ELECTING,
    Elected,
    NominatedBy,
    Office,
    PostResult,
    PostSeats,
    RunOff,
)
from contracts.governance.views.rules import Counts, DecisionRule, Outcome, Subject
from contracts.governance.views.votes import BallotMode, Totals
from contracts.vocabulary import Post, RollKind
from services.governance.vote.lifecycle import By, State
from services.governance.vote.recalled import (
    Recalled,
)

MIN_TEXT_LENGTH, MAX_TITLE_LENGTH, MAX_TEXT_LENGTH = 2, 200, 5_000
YES, NO, ABSTAIN = "yes", "no", "abstain"
# Whoever watches every box being counted can subtract them from the result, and so add up the online ballots.
MIN_ONLINE_BALLOTS = 10


class Presiding(msgspec.Struct, frozen=True):
    """A member of an election committee, and the time at which they joined."""

    person_id: UUID
    since: datetime


class Nominee(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who can be elected to a post: a candidate, or an elector whom voters have written in."""

    code: str
    name: str
    account: UUID
    post: Post
    nominated_by: NominatedBy
    nominators: int = 0
    is_woman: bool | None = None
    write_in: bool = False


class Section(NamedTuple):
    """A part of a ballot paper, in which up to `seats` options are marked."""

    post: Post | None
    seats: int
    options: tuple[str, ...]


class Vote(msgspec.Struct, frozen=True, kw_only=True):
    """One question put to one roll. Its texts never leave this database.

    `withdrawn` holds the codes of candidates who withdrew but are still on the ballot. `rolls` counts
    requests for the roll, and `readings` counts the times that the paper ballots were entered.

    A round of a committee's election is led by the members in `presiding`. The round's `slate` has the
    candidates with their posts, and after the count the write-ins too. `representatives` are the round's
    electors if the election is by representatives, and likewise those of a recall.

    If fewer than `min_online_ballots` are cast online beside boxes, they are destroyed; it is 0 if the notice
    is older than that rule. `destroyed` holds their entitlements, and is None until online voting has ended.
    """

    id: UUID
    place: str
    community: str
    subject: Subject
    roll_kind: RollKind
    mode: BallotMode
    title: str
    text: str
    options: tuple[str, ...]
    seats: int
    important: bool
    drafted_at: datetime
    drafted_by: str
    state: State
    topic_id: UUID | None = None
    topic_subject: str | None = None
    repeats: UUID | None = None
    run_off_of: UUID | None = None
    office: Office | None = None
    candidates: tuple[Candidate, ...] = ()
    withdrawn: tuple[str, ...] = ()
    studied_on: date | None = None
    study: str | None = None
    rule: DecisionRule | None = None
    rule_hash: str | None = None
    roll_id: UUID | None = None
    rolls: int = 0
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    extended_until: datetime | None = None
    counted_at: datetime | None = None
    totals: Totals | None = None
    counts: Counts | None = None
    outcome: Outcome | None = None
    elected: Elected | None = None
    run_off: RunOff | None = None
    readings: int = 1
    published_at: datetime | None = None
    ended_at: datetime | None = None
    void_reason: str | None = None
    places: tuple[str, ...] = ()
    automatic: bool = False
    follows_register: bool = True  # A vote keeps the rule that it began under (ADR 0074).
    election_id: UUID | None = None
    presiding: tuple[Presiding, ...] = ()
    representatives: tuple[UUID, ...] = ()
    recalled: Recalled | None = None
    district_leads_since: datetime | None = None
    posts: tuple[PostSeats, ...] = ()
    slate: tuple[Nominee, ...] = ()
    post_results: tuple[PostResult, ...] = ()
    polls_open_at: datetime | None = None
    online_until: datetime | None = None
    min_online_ballots: int = MIN_ONLINE_BALLOTS
    destroyed: tuple[UUID, ...] | None = None
    version: int = 1

    @property
    def led_by(self) -> str:
        """Who leads the vote, under the name that a correction uses for them."""
        if self.district_leads_since is not None:
            return By.DISPATCHER
        return By.COMMITTEE if self.election_id is None else "election_committee"

    @property
    def has_boxes(self) -> bool:
        """Whether the notice has announced ballot boxes."""
        return self.polls_open_at is not None

    @property
    def announced_minimum(self) -> int:
        """The fewest online ballots that are counted in a vote that also has ballot boxes; 0 for no minimum.

        Fewer would not stay secret, so they are destroyed.
        """
        return 0 if self.online_until is None else self.min_online_ballots

    @property
    def second_chance_until(self) -> datetime | None:
        """The time until which voters whose ballots were destroyed can ask for a proxy or the mobile box."""
        return self.polls_open_at if self.destroyed and self.state is State.OPEN else None

    @property
    def nominees(self) -> tuple[Nominee, ...]:
        """The candidates who are printed on a ballot paper with posts."""
        return tuple(each for each in self.slate if not each.write_in)

    @property
    def printed_options(self) -> tuple[str, ...]:
        """The options without the write-ins."""
        return tuple(each.code for each in self.nominees) if self.posts else self.options

    @property
    def sections(self) -> tuple[Section, ...]:
        """The parts of the ballot paper: one for each post, highest first, or a single one."""
        by_post = tuple(
            Section(each.post, each.seats, tuple(one.code for one in self.slate if one.post is each.post))
            for each in self.posts
        )
        return by_post or (Section(None, self.seats, self.options),)

    @property
    def winners(self) -> tuple[Nominee, ...]:
        """Those elected to posts who have not withdrawn."""
        by_code = {each.code: each for each in self.slate}
        elected = (code for each in self.post_results for code in each.elected.elected)
        return tuple(by_code[code] for code in elected if code not in self.withdrawn)

    @property
    def elects(self) -> bool:
        """Whether the vote is an election, so that its options are candidates."""
        return self.subject in ELECTING

    @property
    def result_is_public(self) -> bool:
        """Whether anybody may read the count. A voided vote's count is public, so voiding hides nothing."""
        is_over = self.state in (State.FAILED_QUORUM, State.VOIDED)
        return self.published_at is not None or (is_over and self.counted_at is not None)


class ObjectionStatus(NamedTuple):
    """The number of unanswered objections to a roll or result, and when the last was upheld."""

    open: int = 0
    upheld_at: datetime | None = None
