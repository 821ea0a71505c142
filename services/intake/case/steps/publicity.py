"""Public matters 身边事: following one, and releasing a photo of it. Pure."""

from datetime import datetime

from chassis.principal import Principal, require_account_id
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.categories import Flag, Purpose
from contracts.intake.commands.nearby import ReleasePicture, WithdrawPicture
from contracts.intake.events import CaseFollowingChanged
from contracts.vocabulary import VISIBLE_KINDS, MediaKind
from services.intake.case.access.authority import authorize
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, build_event
from services.intake.case.lifecycle.guard_input import Related
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.lifecycle.table import roles_of
from services.intake.case.model.case import Case
from services.intake.case.model.states import SIX_STEPS, STILL_OPEN, By, State, Step
from services.intake.case.steps.merging import MergeOutcome, SupportedCase, Supporter
from services.intake.reference.meanings import Meanings

# Before its classification nobody knows whether a case concerns others.
PUBLIC_STATES = frozenset(state for state, step in SIX_STEPS.items() if step >= SIX_STEPS[State.CLASSIFIED])
FOLLOWERS = roles_of(Step.SUPPORT, State.CLASSIFIED)


def is_public(case: Case, categories: Meanings) -> bool:
    """Return whether anybody may learn the category and the place of a case. `IS_PUBLIC` is the same in SQL.

    Its category must be on the district's public list, in the meaning that it had when the case got it.
    """
    return (
        categories.get(case.classification.category or "") == case.traits.meaning
        and case.traits.has(Flag.PUBLISHABLE)
        and case.classification.kind in VISIBLE_KINDS
        and not (case.restriction.is_private or case.traits.serves(Purpose.WATCH_ALARM))
    )


def is_public_matter(case: Case, categories: Meanings) -> bool:
    """Return whether a case is public and accepted, so that neighbours can open and follow it."""
    return case.state in PUBLIC_STATES and is_public(case, categories)


def follow(
    joined: SupportedCase, principal: Principal, categories: Meanings, *, now: datetime
) -> MergeOutcome | None:
    """关注: add the caller as a follower; None if the caller already gets news of the case.

    Raises: NotFound, Forbidden, ForeignGrid, IllegalTransition.
    """
    case = joined.case
    account = require_account_id(principal)
    if not is_public_matter(case, categories):
        raise NotFound
    authorize(principal, FOLLOWERS, case.access_scope)
    if case.state not in STILL_OPEN:
        raise IllegalTransition(case.state, Step.SUPPORT)
    if case.is_reported_by(account) or joined.entry_of(account):
        return None
    new = Supporter(account_id=account, since=now, from_case=case.case_id, affected=False)
    outcome = _emit_without_entry(case, {"account_id": account, "follows": True}, now)
    return MergeOutcome(outcome, (*joined.supporters, new))


def unfollow(joined: SupportedCase, principal: Principal, *, now: datetime) -> MergeOutcome:
    """取消关注: remove the caller from the followers.

    If the caller was a supporter of an open case, the timeline records that the support ended.

    Raises: NotFound for somebody who does not follow; Forbidden for one who follows by a merged report.
    """
    case = joined.case
    own = joined.entry_of(principal.account)
    if own is None:
        raise NotFound
    if own.from_case != case.case_id:
        raise Forbidden
    fields = {"account_id": own.account_id, "follows": False}
    others = tuple(each for each in joined.supporters if each != own)
    if not own.affected or case.state not in STILL_OPEN:
        return MergeOutcome(_emit_without_entry(case, fields, now), others)
    actor = Actor(By.GRID_WORKER if principal.has(By.GRID_WORKER) else By.RESIDENT, now, own.account_id)
    outcome = advance(case, check_step(case, Step.WITHDRAW_SUPPORT, actor), actor, event_fields=fields)
    return MergeOutcome(outcome, others)


def release_picture(
    case: Case, command: ReleasePicture, principal: Principal, categories: Meanings, *, now: datetime
) -> Outcome:
    """公开照片: show one photo to anybody.

    Raises: Forbidden, ForeignGrid, NotPublic, NotFound, StaleVersion.
    """
    actor = authorize_actor(case, Step.RELEASE_PICTURE, principal, command.expected_version, now=now)
    row = check_step(
        case, Step.RELEASE_PICTURE, actor, related=Related(is_public=is_public_matter(case, categories))
    )
    photo = next((each for each in case.documents if each.media_id == command.media_id), None)
    is_held = case.privacy.held is not None and command.media_id in case.privacy.held.files
    if photo is None or photo.kind is not MediaKind.PHOTO or is_held or case.has_papers:
        raise NotFound
    return advance(
        case,
        row,
        actor,
        changes={"released_picture": photo.media_id},
        detail={"sha256": photo.sha256},
        event_fields={"released": True},
    )


def withdraw_picture(case: Case, command: WithdrawPicture, principal: Principal, *, now: datetime) -> Outcome:
    """撤下照片: show no photo any more. Raises: Forbidden, ForeignGrid, StaleVersion."""
    actor = authorize_actor(case, Step.WITHDRAW_PICTURE, principal, command.expected_version, now=now)
    row = check_step(case, Step.WITHDRAW_PICTURE, actor)
    if case.released_photo is None:
        return Outcome(case, (), ())
    return advance(
        case,
        row,
        actor,
        changes={"released_picture": None},
        detail={"sha256": case.released_photo.sha256},
        event_fields={"released": False},
    )


def _emit_without_entry(case: Case, fields: dict[str, object], now: datetime) -> Outcome:
    """Return the event of a change of followers, without a timeline entry."""
    updated = case.with_changes(emitted=case.emitted + 1)
    return Outcome(updated, (build_event(CaseFollowingChanged, updated, now, fields),), ())


DECISIONS = {WithdrawPicture: withdraw_picture}
