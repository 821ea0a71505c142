"""The steps that prepare a vote: its study, rule, roll and notice. Pure."""

from datetime import datetime
from typing import Any
from uuid import uuid5

import msgspec

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.governance.commands import votes as commands
from contracts.governance.views.rules import DecisionRule
from services.governance.roll.roll import Roll
from services.governance.rule.rules import hash_rule
from services.governance.topic.wording import SubjectMatch
from services.governance.vote.lifecycle import Step
from services.governance.vote.stepping import StepOutcome, apply_row, check_step
from services.governance.vote.vote import (
    MAX_TEXT_LENGTH,
    MAX_TITLE_LENGTH,
    MIN_TEXT_LENGTH,
    ObjectionStatus,
    Vote,
)
from services.wording import fit_text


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
