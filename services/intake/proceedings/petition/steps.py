"""The steps of a petition 信访. Pure."""

from datetime import datetime, timedelta
from typing import Any

from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.refusal import Conflict, Invalid
from contracts.categories import Flag
from contracts.intake.commands.petitions import MAX_POST_LENGTH
from contracts.intake.views.petitions import Petition, PetitionStage
from contracts.intake.views.proceedings import CaseProceeding
from contracts.limits import MAX_TEXT_LENGTH
from contracts.procedures import Procedure
from contracts.vocabulary import Card
from services.intake.case.lifecycle import procedure_guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.permissions import check_timer_step
from services.intake.case.lifecycle.table import Row
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_petition, get_record
from services.intake.case.model.states import By, Step
from services.intake.case.steps.splitting import SecondCase, build_second_case
from services.intake.proceedings.petition import rules
from services.wording import fit_text


def accept(case: Case, row: Row, actor: Actor, leader_post: str) -> Outcome:
    """受理: accept a petition and set the last day for the answer. Accepting late does not postpone that day.

    Raises: Conflict, Invalid.
    """
    petition = get_petition(case)
    today = to_local_day(actor.now)
    procedure_guards.check_reviewers(case, [case.work.lead])
    leader = fit_text(leader_post, "leader_post", 0, MAX_POST_LENGTH) or petition.leader_post
    if case.traits.has(Flag.BACKLOG) and not leader:
        raise Invalid("a backlog case needs a responsible leader; name the post", field="leader_post")
    limit = rules.ANSWER_WITHIN + timedelta(days=petition.extended_days)
    answer_by = petition.answer_by or min(today, rules.compute_notice_day(case)) + limit
    record = _change_petition(
        case, accepted_on=today, accepted_by=case.work.lead, answer_by=answer_by, leader_post=leader
    )
    detail = {"answer_by": answer_by.isoformat()} | ({"leader_post": leader} if leader else {})
    return advance(
        case, row, actor, changes={"proceeding": record}, detail=detail, event_fields={"news": "accepted"}
    )


def remind(case: Case, card: Card, due_at: datetime, *, now: datetime) -> Outcome:
    """催办: remind the lead and the centre of the notice of acceptance."""
    reminder: dict[str, str] = {"card": card, "waits_for": By.DISPATCHER}
    return advance(
        case,
        check_timer_step(case, Step.REMIND, now),
        Actor(By.SYSTEM, now),
        changes={"proceeding": _change_petition(case, notice_card=card)},
        detail={**reminder, "due_at": due_at.isoformat()},
        event_fields={**reminder, "state": case.state, "due_at": due_at, "lead": case.work.lead},
    )


def name_leader(case: Case, row: Row, actor: Actor, leader_post: str) -> Outcome:
    """领导包案: name the leader who is responsible for the petition. Raises: TextTooShort, TextTooLong."""
    leader = fit_text(leader_post, "leader_post", 1, MAX_POST_LENGTH)
    changes = {"proceeding": _change_petition(case, leader_post=leader)}
    return advance(case, row, actor, changes=changes, detail={"leader_post": leader})


def link(case: Case, row: Row, actor: Actor, origin: Case | None) -> Outcome:
    """Link a petition to the dispute from which it arose, or remove the link. Raises: Invalid."""
    if origin is not None and (
        origin.procedure is not Procedure.DISPUTE or origin.report.reported_at > case.report.reported_at
    ):
        raise Invalid("choose a dispute that was reported before the petition", field="origin_case_id")
    # A merged report counts with its main case.
    record = _change_petition(case, origin_case_id=origin and (origin.master_id or origin.case_id))
    detail = {"from_dispute": "true" if origin else "false"}
    return advance(case, row, actor, changes={"proceeding": record}, detail=detail)


def build_review_case(case: Case, actor: Actor, request: SecondCase, *, answer: str) -> Case:
    """Build the case for a petition's review.

    Its text quotes the original petition and answer, because the new lead could not read them otherwise.

    Raises: Conflict.
    """
    petition = get_petition(case)
    today = to_local_day(actor.now)
    if (
        actor.by is By.REPORTER
        and today > to_local_day(case.ending.closed_at or actor.now) + rules.REVIEW_WITHIN
    ):
        raise Conflict("the 30 days for a review are over; ask the guidance centre if the answer came late")
    is_first = petition.stage is PetitionStage.FIRST
    answered = (*petition.answered_before, case.work.lead, *case.work.co_handlers)
    review = Petition(
        stage=PetitionStage.REVIEW if is_first else PetitionStage.FINAL,
        answer_by=today + rules.REVIEW_WITHIN,
        leader_post=petition.leader_post,
        review_of=case.case_id,
        answered_before=tuple(dict.fromkeys(filter(None, answered))),
    )
    parts = (request.text, answer and f"【原答复】{answer}", f"【原诉求 {case.number}】{case.report.text}")
    quoted = request._replace(text="\n\n".join(filter(None, parts))[:MAX_TEXT_LENGTH])
    review_case = build_second_case(case.with_changes(reported_at=actor.now, occurred_at=actor.now), quoted)
    return review_case.with_changes(
        classification=case.classification,
        proceeding=CaseProceeding(persons=get_record(case).persons, petition=review),
    )


def note_review(case: Case, row: Row, actor: Actor, review: Case) -> Outcome:
    """Link a petition to its review, as two cases from one report."""
    changes = {
        "split_with": (*case.split_with, review.case_id),
        "proceeding": _change_petition(case, review_id=review.case_id),
    }
    return advance(case, row, actor, changes=changes, detail={"review_asked": "true"})


def _change_petition(case: Case, **changes: Any) -> CaseProceeding:
    return replace(get_record(case), petition=replace(get_petition(case), **changes))
