"""The vote value, its preparatory steps, and its timed opening and closing. Pure."""

from collections.abc import Iterable
from datetime import date, datetime
from typing import Any, NamedTuple
from uuid import UUID, uuid5

import msgspec

from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.governance.commands import votes as commands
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
from contracts.vocabulary import Post, Role, RollKind
from services.governance.authority import authorize, require_account
from services.governance.roll.roll import Roll
from services.governance.rule.rules import hash_rule
from services.governance.topic.wording import SubjectMatch
from services.governance.vote.guards import GuardInput
from services.governance.vote.lifecycle import By, Row, State, Step, roles_of, transition
from services.governance.vote.recalled import (
    TO_END_VOTING,
    Recalled,
    is_district,
    is_recalled,
    refuse_own_recall,
)
from services.wording import fit_text

MIN_TEXT_LENGTH, MAX_TITLE_LENGTH, MAX_TEXT_LENGTH = 2, 200, 5_000
YES, NO, ABSTAIN = "yes", "no", "abstain"
# Whoever watches every box being counted can subtract them from the result, and so add up the online ballots.
MIN_ONLINE_BALLOTS = 10
# An extension comes before the end; a vote that nobody opened in time is opened first.
_TIMED = (Step.OPEN, Step.END_ONLINE, Step.EXTEND, Step.CLOSE)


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
        """The number of online ballots that the notice requires beside the boxes; 0 if it requires none."""
        return 0 if self.online_until is None else self.min_online_ballots

    @property
    def second_chance_until(self) -> datetime | None:
        """Until when those whose ballots were destroyed can ask for a proxy or the mobile box."""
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


class StepOutcome(NamedTuple):
    """A vote after a step, and the table row that was applied."""

    vote: Vote
    row: Row


def build_guard_input(vote: Vote, *, by: str, now: datetime, **more: Any) -> GuardInput:
    """Build the guards' input from a vote; `more` adds or overrides fields."""
    facts = GuardInput(
        by=by,
        now=now,
        today=to_local_day(now),
        important=vote.important,
        studied=vote.studied_on is not None,
        subject=vote.subject,
        mode=vote.mode,
        options=vote.options,
        roll_kind=vote.roll_kind,
        rule=vote.rule,
        opens_at=vote.opens_at,
        closes_at=vote.closes_at,
        extended_until=None if vote.state is State.EXTENDED else vote.extended_until,
        outcome=vote.outcome,
        counted_at=vote.counted_at,
        published_at=vote.published_at,
        min_online_ballots=vote.min_online_ballots,
        online_ends_at=vote.online_until if vote.announced_minimum and vote.destroyed is None else None,
        second_chance_until=vote.second_chance_until,
        have_polls_opened=vote.polls_open_at is not None and vote.polls_open_at <= now,
        is_round=vote.election_id is not None,
        ends_by=vote.drafted_at + TO_END_VOTING
        if vote.subject is Subject.RECALL and vote.district_leads_since is None
        else None,
        shares_roll=vote.roll_id is not None and not vote.rolls and vote.election_id is not None,
    )
    return msgspec.structs.replace(facts, **more)


def check_step(vote: Vote, step: Step, principal: Principal, *, now: datetime, **more: Any) -> Row:
    """Authorize the caller, run the guards of a step, and return its table row.

    Raises: Forbidden, IllegalTransition, or a guard's refusal.
    """
    by = authorize_in_vote(vote, principal, step)
    return transition(vote.state, step, build_guard_input(vote, by=by, now=now, **more))


def authorize_in_community(principal: Principal, community: str, step: Step, state: State | None) -> By:
    """Return the role in which the caller may take a step of a community's vote. Raises: Forbidden."""
    require_account(principal)
    return authorize(principal, community, *roles_of(step, state))


def authorize_in_vote(vote: Vote, principal: Principal, step: Step) -> By:
    """Return the role in which the caller may take a step of a vote. Raises: Forbidden.

    In a round of an election, the election committee takes the place of the residents' committee, which has
    no role there. So does the district in a recall that it leads, and only the district voids a recall.
    """
    refuse_own_recall(vote.recalled, principal)
    if vote.subject is Subject.RECALL and step is Step.VOID and not is_district(principal, vote.community):
        raise Forbidden("a committee cannot call off a recall; ask the district centre to void it")
    if vote.led_by == By.COMMITTEE:
        return authorize_in_community(principal, vote.community, step, vote.state)
    roles = roles_of(step, vote.state)
    if By.COMMITTEE in roles and is_leader(vote, principal):
        return By.COMMITTEE
    if By.COMMITTEE in roles and not principal.has(*(roles - {By.COMMITTEE})):
        if vote.district_leads_since is not None:
            raise Forbidden("the district leads this recall now; ask the district centre")
        raise Forbidden("only the election committee may do this")
    return authorize(principal, vote.community, *(roles - {By.COMMITTEE}))


def is_leader(vote: Vote, principal: Principal) -> bool:
    """Return whether the caller is on the committee that leads a vote.

    A member of the election committee who was elected by write-ins is excluded once the result is published,
    so that nobody rules on their own election.
    """
    if is_recalled(vote.recalled, principal):
        return False
    if vote.district_leads_since is not None:
        return is_district(principal, vote.community)
    if vote.election_id is None:
        return principal.has(Role.COMMITTEE) and vote.community in principal.communities
    has_won = vote.published_at is not None and any(
        each.account == principal.account for each in vote.winners
    )
    return is_presiding(vote.presiding, principal) and not has_won


def is_presiding(presiding: Iterable[Presiding], principal: Principal) -> bool:
    """Return whether the caller is one of these members of an election committee.

    The caller's identity must be proven, by a sign-in that a clerk could not have made for them.
    """
    return (
        principal.is_proven
        and principal.window_reports is None
        and any(
            each.person_id == principal.account and principal.may_read_secrets_of(each.since)
            for each in presiding
        )
    )


def apply_row(vote: Vote, row: Row, **changes: Any) -> StepOutcome:
    """Return the vote in the row's target state, with the changes and a new version."""
    changed = msgspec.structs.replace(vote, state=row.target, version=vote.version + 1, **changes)
    return StepOutcome(changed, row)


def record_study(
    vote: Vote, command: commands.RecordStudy, principal: Principal, *, now: datetime
) -> StepOutcome:
    """党组织研究: record the Party organisation's study.

    Raises: Forbidden, IllegalTransition, OccurredInFuture, TextTooShort, TextTooLong.
    """
    row = check_step(vote, Step.RECORD_STUDY, principal, now=now, on=command.studied_on)
    study = fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    return apply_row(vote, row, studied_on=command.studied_on, study=study)


def bind_rule(
    vote: Vote,
    rule: DecisionRule,
    principal: Principal,
    *,
    in_force: bool,
    about: SubjectMatch,
    heard: bool,
    now: datetime,
) -> StepOutcome:
    """确定规则: bind a vote to a decision rule that suits its subject.

    `heard` is true if the vote's topic has had a hearing. Raises: Forbidden, IllegalTransition,
    NotYetStudied, UnsuitableRule, HearingRequired.
    """
    row = check_step(
        vote,
        Step.BIND_RULE,
        principal,
        now=now,
        rule=rule,
        rule_in_force=in_force,
        about=about,
        heard=heard,
    )
    return apply_row(vote, row, rule=rule, rule_hash=hash_rule(rule))


def request_roll(
    vote: Vote, roll: Roll | None, command: commands.RequestRoll, principal: Principal, *, now: datetime
) -> tuple[StepOutcome, Roll]:
    """编制名册: request a new roll; `roll` is the previous one, if any.

    Raises: Forbidden, IllegalTransition, DayTooFar, RollUnderWay.
    """
    row = check_step(
        vote, Step.REQUEST_ROLL, principal, now=now, on=command.as_of, roll=roll, confirmed=command.confirmed
    )
    rolls = vote.rolls + 1
    requested = Roll(
        id=uuid5(vote.id, f"roll {rolls}"),
        vote_id=vote.id,
        place=vote.place,
        kind=vote.roll_kind,
        as_of=command.as_of,
        requested_at=now,
    )
    return apply_row(vote, row, roll_id=requested.id, rolls=rolls), requested


def freeze_roll(
    vote: Vote,
    roll: Roll | None,
    principal: Principal,
    *,
    difference: str | None,
    objections: ObjectionStatus,
    now: datetime,
) -> tuple[StepOutcome, Roll]:
    """锁定名册: freeze the roll.

    Raises: Forbidden, IllegalTransition, TooEarly, ObjectionsOpen, ObjectionUpheld, RollDiffers,
    TooFewElectors.
    """
    row = check_step(
        vote,
        Step.FREEZE_ROLL,
        principal,
        now=now,
        roll=roll,
        difference=difference,
        entitlements=0 if roll is None else roll.count or 0,
        open_objections=objections.open,
        upheld_at=objections.upheld_at,
    )
    assert roll is not None, "a published roll exists"
    return apply_row(vote, row), msgspec.structs.replace(roll, frozen_at=now)


def give_notice(
    vote: Vote,
    roll: Roll | None,
    command: commands.GiveNotice,
    principal: Principal,
    *,
    with_boxes: bool = False,
    now: datetime,
) -> StepOutcome:
    """公告: give public notice.

    Raises: Forbidden, IllegalTransition, TimesNotInOrder, PleaseConfirm, TooEarly.
    """
    return _apply_notice(vote, Step.GIVE_NOTICE, roll, command, principal, with_boxes=with_boxes, now=now)


def correct_notice(
    vote: Vote,
    roll: Roll | None,
    command: commands.CorrectNotice,
    principal: Principal,
    *,
    about: SubjectMatch,
    heard: bool,
    now: datetime,
) -> StepOutcome:
    """更正公告: correct the notice, which restarts the notice period.

    Raises: Invalid, TextTooShort, TextTooLong, and the refusals of `give_notice` and `bind_rule`.
    """
    step = _apply_notice(
        vote,
        Step.CORRECT_NOTICE,
        roll,
        command,
        principal,
        with_boxes=vote.has_boxes,
        now=now,
        about=about,
        heard=heard,
    )
    texts = {
        "title": fit_text(command.title or vote.title, "title", MIN_TEXT_LENGTH, MAX_TITLE_LENGTH),
        "text": fit_text(command.text or vote.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
    }
    if vote.recalled is not None and texts["title"] != vote.title:
        raise Invalid(
            "the title of a recall names the member; to recall somebody else, have the district void it",
            field="title",
        )
    return StepOutcome(msgspec.structs.replace(step.vote, **texts), step.row)


def _apply_notice(
    vote: Vote,
    step: Step,
    roll: Roll | None,
    command: commands.GiveNotice,
    principal: Principal,
    *,
    with_boxes: bool,
    now: datetime,
    **more: Any,
) -> StepOutcome:
    """Run the guards for giving or correcting a notice, and set the announced times."""
    announced = {
        "opens_at": command.opens_at,
        "closes_at": command.closes_at,
        "extended_until": command.extended_until,
        "online_until": command.online_until or None,
        "polls_open_at": command.polls_open_at or (command.opens_at if with_boxes else None),
    }
    row = check_step(
        vote,
        step,
        principal,
        now=now,
        roll=roll,
        confirmed=command.confirmed,
        with_boxes=with_boxes,
        **announced,
        **more,
    )
    # The result of ballot boxes is announced by a person, in the room where they were counted.
    return apply_row(vote, row, **announced, automatic=vote.automatic and not with_boxes)


def is_extension_undecided(vote: Vote, now: datetime) -> bool:
    """Return whether closing time has come and the turnout now determines if the vote is extended."""
    over = vote.closes_at is not None and vote.closes_at <= now
    return vote.state is State.OPEN and over and vote.extended_until is not None


def take_timed_step(vote: Vote, *, quorum_met: bool, now: datetime) -> StepOutcome | None:
    """Take the step for which an announced time has come, or return None."""
    facts = build_guard_input(vote, by=By.SYSTEM, now=now, quorum_met=quorum_met)
    for step in _TIMED:
        row = transition(vote.state, step, facts, kind=Trigger.TIMER)
        if row is not None:
            closes_at = vote.extended_until if row.target is State.EXTENDED else vote.closes_at
            return apply_row(vote, row, closes_at=closes_at)
    return None
