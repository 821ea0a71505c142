"""Command handlers for public matters, for urging, and for the list of public categories."""

from operator import attrgetter
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import command
from chassis.refusal import Forbidden, StaleVersion
from contracts.intake.commands import nearby as commands
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.nearby import PublicCategoriesReceipt
from contracts.vocabulary import Role
from services.intake.case.model.errors import NeverPublic
from services.intake.case.steps import publicity, urging
from services.intake.case.steps.merging import MergeOutcome, SupportedCase
from services.intake.case.store.repository import OF_CASE, SupporterStore, WaitStore
from services.intake.case.store.saving import load_for_command, save
from services.intake.reference.meanings import index_meanings
from services.intake.reference.public_categories import (
    PublicList,
    PublicLists,
    list_eligible,
    load_public_meanings,
    lock_latest_list,
)


def follow(command: commands.FollowCase, uow: UnitOfWork) -> CaseReceipt:
    """关注: add the caller to the followers of a public matter."""
    joined = _load(uow, command.case_id)
    outcome = publicity.follow(joined, uow.principal, load_public_meanings(uow.connection), now=uow.now)
    return joined.case.receipt() if outcome is None else _save(outcome, uow)


def unfollow(command: commands.UnfollowCase, uow: UnitOfWork) -> CaseReceipt:
    """取消关注: remove the caller from the followers and supporters of a case."""
    return _save(publicity.unfollow(_load(uow, command.case_id), uow.principal, now=uow.now), uow)


def urge(command: commands.UrgeCase, uow: UnitOfWork) -> CaseReceipt:
    """催办: urge an overdue case."""
    joined = _load(uow, command.case_id)
    wait = uow.store(WaitStore).get(command.case_id)
    return save(urging.urge(joined, wait, command, uow.principal, now=uow.now), uow)


def release_picture(command: commands.ReleasePicture, uow: UnitOfWork) -> CaseReceipt:
    """公开照片: show a photo of a public matter to anybody."""
    case = load_for_command(uow, command.case_id)
    categories = load_public_meanings(uow.connection)
    return save(publicity.release_picture(case, command, uow.principal, categories, now=uow.now), uow)


def save_categories(command: commands.SavePublicCategories, uow: UnitOfWork) -> PublicCategoriesReceipt:
    """Save a new version of the list of public categories. Raises: Forbidden, NeverPublic, StaleVersion."""
    if not uow.principal.has(Role.OPERATOR):
        raise Forbidden
    latest = lock_latest_list(uow).version
    eligible = index_meanings(list_eligible(uow.connection))
    if command.expected_version not in (None, latest):
        raise StaleVersion(expected=command.expected_version, actual=latest)
    chosen = tuple(sorted({*command.categories}))
    if refused := [code for code in chosen if code not in eligible]:
        raise NeverPublic(category=refused[0])
    saved = PublicList(
        version=latest + 1,
        categories=chosen,
        meanings={code: eligible[code] for code in chosen},
        saved_at=uow.now,
        saved_by=require_account_id(uow.principal),
    )
    uow.store(PublicLists).put(saved.version, saved)
    return PublicCategoriesReceipt(version=saved.version)


def _load(uow: UnitOfWork, case_id: UUID) -> SupportedCase:
    return SupportedCase(load_for_command(uow, case_id), uow.store(SupporterStore).get(case_id) or ())


def _save(outcome: MergeOutcome, uow: UnitOfWork) -> CaseReceipt:
    uow.store(SupporterStore).put(outcome.decided.case.case_id, outcome.supporters)
    return save(outcome.decided, uow)


_FOLLOWED = (OF_CASE, (SupporterStore, attrgetter("case_id")))
COMMANDS = (
    command(commands.FollowCase, follow, loads=_FOLLOWED),
    command(commands.UnfollowCase, unfollow, loads=_FOLLOWED),
    command(commands.UrgeCase, urge, loads=_FOLLOWED),
    command(commands.ReleasePicture, release_picture, loads=(OF_CASE,)),
    command(commands.SavePublicCategories, save_categories),
)
