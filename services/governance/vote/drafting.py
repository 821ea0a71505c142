"""Drafting and editing a vote, taking a step back, and determining its subject. Pure."""

from datetime import datetime
from typing import Any, NamedTuple

import msgspec

from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.governance.commands import votes as commands
from contracts.governance.views.elections import ELECTING, Office, RunOff
from contracts.governance.views.rules import Subject
from contracts.vocabulary import RollKind
from services.governance.errors import UnsuitableRule
from services.governance.topic import wording
from services.governance.topic.subjects import get_subject
from services.governance.topic.topic import Topic
from services.governance.vote.access import authorize_in_community, authorize_in_vote
from services.governance.vote.guards import MAJOR_RULES, GuardInput
from services.governance.vote.lifecycle import By, Row, State, Step, transition
from services.governance.vote.recalled import is_district
from services.governance.vote.recalls import validate_recall
from services.governance.vote.stepping import StepOutcome, apply_row, check_step
from services.governance.vote.vote import (
    ABSTAIN,
    MAX_TEXT_LENGTH,
    MAX_TITLE_LENGTH,
    MIN_TEXT_LENGTH,
    NO,
    YES,
    Vote,
)
from services.wording import fit_text

# For each state, the field values that undo the step which led to it.
_FIELDS_TO_RESET: dict[State, dict[str, object]] = {
    State.STUDIED: {"studied_on": None, "study": None},
    State.RULE_BOUND: {"rule": None, "rule_hash": None},
    State.ROLL_REQUESTED: {"roll_id": None},
    State.ROLL_PUBLISHED: {"roll_id": None},
    State.ROLL_FROZEN: {},
}


class RelatedVotes(NamedTuple):
    """The earlier votes that a draft refers to.

    A draft may repeat an earlier vote, or be the run-off of an election. This also records whether that
    election already has a run-off. `forms` are those by which the member of a recall was elected.
    """

    repeats: Vote | None = None
    election: Vote | None = None
    run_off_exists: bool = False
    forms: frozenset[RollKind | None] = frozenset()


def draft(
    command: commands.VoteContent,
    principal: Principal,
    *,
    community: str,
    before: RelatedVotes,
    now: datetime,
) -> StepOutcome:
    """草拟: draft a vote for a place in `community`.

    Raises: Forbidden, NotRepeatable, UnsuitableRule, TextTooShort, TextTooLong; for elections also
    TooManySeats, NoElection, NoRunOff, RunOffDiffers, RunOffExists.
    """
    # The district takes the committee's place if that does not act on a demand for a recall.
    by_district = command.subject is Subject.RECALL and is_district(principal, community)
    by = By.COMMITTEE if by_district else authorize_in_community(principal, community, Step.DRAFT, None)
    row = _check_draft(command, principal, None, community, by=by, before=before, now=now)
    vote = Vote(
        id=command.vote_id,
        community=community,
        drafted_at=now,
        drafted_by=principal.subject,
        state=row.target,
        district_leads_since=now if by_district else None,
        **_validate_draft(command, before)
        | validate_recall(command, principal, community=community, forms=before.forms),
    )
    return StepOutcome(vote, row)


def _check_draft(
    command: commands.VoteContent,
    principal: Principal,
    state: State | None,
    community: str,
    *,
    by: By,
    before: RelatedVotes,
    now: datetime,
) -> Row:
    """Run the guards on a draft and return its table row. Raises: Forbidden, or a guard's refusal."""
    if before.repeats is not None and before.repeats.community not in (community, *principal.communities):
        raise Forbidden("this vote belongs to another community")
    if any(each is not None and each.election_id is not None for each in (before.repeats, before.election)):
        raise Forbidden("only the election committee may do this")
    if command.roll_kind is RollKind.REPRESENTATIVES and command.subject is not Subject.RECALL:
        raise UnsuitableRule(
            "representatives decide in an assembly, and vote only to elect or recall a committee",
            field="roll_kind",
        )
    facts = GuardInput(
        by=by,
        now=now,
        today=to_local_day(now),
        repeats=None if before.repeats is None else before.repeats.state.value,
        subject=command.subject,
        roll_kind=command.roll_kind,
        mode=command.mode,
        seats=command.seats,
        office=_get_office(command, before),
        left=find_required_run_off(before.election),
        differs=_find_run_off_mismatch(command, before.election),
        run_off_exists=before.run_off_exists,
    )
    return transition(state, Step.DRAFT if state is None else Step.EDIT, facts)


def _validate_draft(command: commands.VoteContent, before: RelatedVotes) -> dict[str, Any]:
    """Validate and return the fields of a draft.

    A question may be limited to some places, and a residents' group 居民小组 elects its own representatives.
    Every other vote has the roll that the law prescribes.

    Raises: Invalid, UnknownSubject, TextTooShort, TextTooLong.
    """
    left = find_required_run_off(before.election)
    is_of_group = _get_office(command, before) is Office.REPRESENTATIVES
    if command.places and command.subject is not Subject.QUESTION and not is_of_group:
        raise Invalid(field="places", reason="not_one_of_these")
    return {
        "place": command.place,
        "places": before.election.places if before.election else tuple(sorted(set(command.places or ()))),
        "automatic": bool(command.automatic),
        "subject": command.subject,
        "roll_kind": command.roll_kind,
        "mode": command.mode,
        "title": fit_text(command.title, "title", MIN_TEXT_LENGTH, MAX_TITLE_LENGTH),
        "text": fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        "options": () if command.subject in ELECTING else (YES, NO, ABSTAIN),
        "seats": command.seats or (1 if left is None else left.seats),
        "office": _get_office(command, before),
        "important": command.important,
        "topic_id": command.topic_id,
        "topic_subject": None if command.topic_subject is None else get_subject(command.topic_subject).code,
        "repeats": command.repeats,
        "run_off_of": command.run_off_of,
        "follows_register": before.election is None or before.election.follows_register,
    }


def _get_office(command: commands.VoteContent, before: RelatedVotes) -> Office | None:
    """Return the office that an election fills, if it names one. A run-off has the office of its election."""
    if before.election is not None:
        return before.election.office
    return (command.office or None) if command.subject is Subject.ELECTION else None


def edit(
    vote: Vote, command: commands.EditDraft, principal: Principal, *, before: RelatedVotes, now: datetime
) -> StepOutcome:
    """修改草案: replace a draft's content. Raises: IllegalTransition, and the refusals of `draft`."""
    by = authorize_in_vote(vote, principal, Step.EDIT)
    row = _check_draft(command, principal, vote.state, vote.community, by=by, before=before, now=now)
    keeps_member = vote.recalled is None or command.recalls == vote.recalled.person_id
    if vote.subject is Subject.RECALL and not (command.subject is Subject.RECALL and keeps_member):
        raise Forbidden("a committee cannot call off a recall; ask the district centre to void it")
    # A recall that names nobody may be older than the election, and then keeps its form.
    is_unnamed = vote.subject is Subject.RECALL and vote.recalled is None and not command.recalls
    forms = () if is_unnamed and command.roll_kind is vote.roll_kind else before.forms
    recall = validate_recall(command, principal, community=vote.community, forms=forms)
    return apply_row(vote, row, **_validate_draft(command, before) | recall)


def take_back(vote: Vote, principal: Principal, *, now: datetime) -> StepOutcome:
    """退回上一步: undo the last preparatory step. Raises: Forbidden, IllegalTransition."""
    row = check_step(vote, Step.TAKE_BACK, principal, now=now)
    # Candidates are on the roll, so they are named again with it.
    options = () if vote.elects else vote.options
    return apply_row(vote, row, candidates=(), slate=(), options=options, **_FIELDS_TO_RESET[vote.state])


def find_required_run_off(election: Vote | None) -> RunOff | None:
    """Return the run-off that an election requires; None if there is none or it is not final yet."""
    final = election is not None and election.state in (State.CERTIFIED, State.REJECTED)
    return election.run_off if election is not None and final else None


def _find_run_off_mismatch(command: commands.VoteContent, election: Vote | None) -> str | None:
    """Return the name of the first field in which a run-off does not fit its election, or None."""
    if election is None:
        return None
    same = {
        "run_off_of": command.subject is Subject.RUN_OFF,
        "place": command.place == election.place,
        "places": not command.places or set(command.places) == set(election.places),
        "roll_kind": command.roll_kind is election.roll_kind,
    }
    return next((name for name, holds in same.items() if not holds), None)


def match_subjects(vote: Vote, topic: Topic | None) -> wording.SubjectMatch:
    """Return the subjects of a vote's question.

    The subject named in the vote applies first, then the subject of its topic, then any inferred from the
    wording. Leaving the subject out therefore avoids neither a hearing nor a statutory majority.
    """
    if vote.subject is not Subject.QUESTION:
        return wording.SubjectMatch()
    code = vote.topic_subject or (None if topic is None else topic.subject)
    text = f"{vote.title}\n{vote.text}"
    return wording.match_text(text) if code is None else wording.match_code_and_text(code, text)


def match_corrected_subjects(
    vote: Vote, command: commands.CorrectNotice, topic: Topic | None
) -> wording.SubjectMatch:
    """Return the subject of a corrected notice; empty if its wording is unchanged."""
    corrected = msgspec.structs.replace(
        vote, title=command.title or vote.title, text=command.text or vote.text
    )
    return wording.SubjectMatch() if corrected == vote else match_subjects(corrected, topic)


def list_doubted_subjects(vote: Vote, topic: Topic | None = None) -> tuple[str, ...]:
    """Return the subjects with special rules that a question may concern, but whose rules are not applied."""
    if vote.subject is not Subject.QUESTION:
        return ()
    code = vote.topic_subject or (None if topic is None else topic.subject)
    doubted = wording.list_doubted_subjects(f"{vote.title}\n{vote.text}", code)
    if vote.topic_subject is None and topic is not None:
        # Whether it needs a hearing was settled when the topic was admitted.
        doubted = tuple(each for each in doubted if each.of_owners)
    by_owners = vote.roll_kind is RollKind.OWNERS
    by_three_quarters = vote.rule is not None and vote.rule.code in MAJOR_RULES
    return tuple(
        each.code
        for each in doubted
        if not (each.of_owners and (by_three_quarters if each.major else by_owners))
    )
