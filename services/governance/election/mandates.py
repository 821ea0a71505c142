"""Voting by proxy 委托投票, under 居委会组织法 (2026) article 19 and 物业管理条例 article 12. Pure.

A mandate authorizes its holder to vote for its giver. Mandates are recorded from the naming of candidates
until the vote opens, and until the polls open for those whose online ballots were destroyed.
"""

import re
from collections.abc import Collection
from datetime import datetime
from uuid import UUID

import msgspec

from chassis.folding import fold_name
from chassis.principal import Principal
from chassis.refusal import Conflict, NotFound
from contracts.governance.commands.elections import GiveMandate, RevokeMandate
from contracts.governance.views.rules import DecisionRule, Electorate
from services.governance.authority import require_account
from services.governance.election.naming import MAX_NAME_LENGTH
from services.governance.vote.access import authorize_in_vote
from services.governance.vote.casting import Mandate
from services.governance.vote.errors import (
    InvalidHolder,
    MandateGiven,
    NoMandates,
    NotWritten,
    TooManyMandates,
)
from services.governance.vote.lifecycle import By, State, Step
from services.governance.vote.stepping import StepOutcome, apply_row, check_step
from services.governance.vote.vote import MIN_TEXT_LENGTH, Vote
from services.wording import fit_text

_SHA256 = re.compile(r"[0-9a-f]{64}")


def get_scan_hash(sha256: str | msgspec.UnsetType) -> str:
    """Return the hash of a mandate's scan; empty if the paper was not scanned. Raises: NotWritten."""
    if sha256 is msgspec.UNSET:
        return ""
    if not _SHA256.fullmatch(sha256):
        raise NotWritten(field="sha256")
    return sha256


def validate_mandate(
    mandate: Mandate,
    rule: DecisionRule,
    *,
    existing: Collection[Mandate],
    electors: Collection[UUID],
    candidates: Collection[UUID],
) -> Mandate:
    """Check a new mandate against the rule and the `existing` ones, and return it.

    `electors` and `candidates` hold account ids. Raises: NoMandates, InvalidHolder, MandateGiven,
    TooManyMandates.
    """
    if rule.proxies == 0:
        raise NoMandates(rule=rule.code)
    if Electorate.OWNERS in rule.electorates:
        # The regulation lets an owner appoint anybody, such as a tenant or a grown-up child.
        if mandate.giver not in electors or mandate.holder == mandate.giver:
            raise InvalidHolder("choose an owner on the roll, and somebody else as the proxy", field="giver")
    elif mandate.giver not in electors or mandate.holder not in electors or mandate.holder == mandate.giver:
        raise InvalidHolder("must be another elector on the roll", field="holder")
    if mandate.holder in candidates:
        raise InvalidHolder("a candidate cannot hold a mandate", field="holder")
    if any(each.giver == mandate.giver for each in existing):
        raise MandateGiven(field="giver")
    if sum(each.holder == mandate.holder for each in existing) >= rule.proxies:
        raise TooManyMandates(field="holder", at_most=rule.proxies)
    return mandate


def give_mandate(
    vote: Vote,
    command: GiveMandate,
    principal: Principal,
    *,
    existing: Collection[Mandate],
    electors: Collection[UUID],
    late_givers: Collection[UUID] = (),
    now: datetime,
) -> tuple[StepOutcome, Mandate]:
    """登记委托: record a mandate.

    `existing` holds the mandates so far, `electors` the accounts on the roll, and `late_givers` those whose
    online ballots were destroyed. Raises: Forbidden, IllegalTransition, Conflict, NoCandidates, TextTooShort,
    TextTooLong, NotWritten, and the refusals of `validate_mandate`.
    """
    row = check_step(vote, Step.GIVE_MANDATE, principal, now=now)
    if vote.state is State.OPEN and command.giver not in late_givers:
        raise Conflict(
            "voting has begun; only somebody whose online ballot was destroyed can still give a mandate"
        )
    assert vote.rule is not None, "a vote whose roll is frozen has its rule"
    mandate = Mandate(
        giver=command.giver,
        holder=command.holder,
        giver_name=fit_text(command.giver_name, "giver_name", MIN_TEXT_LENGTH, MAX_NAME_LENGTH),
        holder_name=fit_text(command.holder_name, "holder_name", MIN_TEXT_LENGTH, MAX_NAME_LENGTH),
        sha256=get_scan_hash(command.sha256),
    )
    # The name is published as it was typed, whichever account it came with.
    names = {fold_name(each.name) for each in vote.candidates}
    if vote.follows_register and fold_name(mandate.holder_name) in names:
        raise InvalidHolder("a candidate cannot hold a mandate", field="holder")
    candidates = [each.account for each in vote.candidates]
    taken = validate_mandate(mandate, vote.rule, existing=existing, electors=electors, candidates=candidates)
    return apply_row(vote, row), taken


def revoke_mandate(
    vote: Vote,
    command: RevokeMandate,
    principal: Principal,
    *,
    existing: Collection[Mandate],
    used: bool,
    household: Collection[UUID] = (),
    now: datetime,
) -> StepOutcome:
    """撤回委托: revoke a mandate to vote by proxy.

    Staff, the elector who gave the mandate, or another adult of that elector's household may send this
    command. `used` is true if a ballot has already been cast for the giver. `household` holds the accounts
    that may use the giver's entitlement.

    Raises: Forbidden, IllegalTransition, Participated, NotFound, Conflict.
    """
    row = check_step(vote, Step.REVOKE_MANDATE, principal, now=now, mandate_used=used)
    own = require_account(principal) in {command.giver, *household}
    by = authorize_in_vote(vote, principal, Step.REVOKE_MANDATE)
    if not any(each.giver == command.giver for each in existing) or (by is By.RESIDENT and not own):
        raise NotFound("there is no such mandate")
    return apply_row(vote, row)
