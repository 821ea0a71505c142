"""Command handlers for weights and frozen months."""

from datetime import date
from uuid import UUID

from msgspec.structs import astuple, replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import add_months, to_local_day
from chassis.principal import require_account_id
from chassis.processing.commands import command
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.intake.bulletin import FreezeMonth, SetWeights, UnfreezeMonth
from contracts.intake.views.bulletin import FULL_SCORE, AssessmentReceipt, Bulletin, FreezeStep
from contracts.vocabulary import Role
from services.intake.bulletin.repository import FrozenMonth, FrozenMonths, SavedWeights, WeightStore

_DONE = "this has been done already; reload the page"


def set_weights(message: SetWeights, uow: UnitOfWork) -> AssessmentReceipt:
    """Save new weights, or switch scoring off. Raises: Forbidden, Invalid."""
    inspector = _require_inspector(uow)
    weights = message.weights
    if weights is not None and sum(astuple(weights)) != FULL_SCORE:
        raise Invalid("the weights must add up to 100", field="weights")
    saved = SavedWeights(command_id=message.command_id, saved_at=uow.now, saved_by=inspector, weights=weights)
    uow.store(WeightStore).put(saved.command_id, saved)
    return AssessmentReceipt(at=uow.now)


def freeze_month(message: FreezeMonth, uow: UnitOfWork) -> AssessmentReceipt:
    """锁定: store a month's bulletin, so that it stops changing. Raises: Forbidden, Invalid, Conflict.

    The message brings the bulletin as it was just computed. With `as_before`, the one from the month's last
    freezing is kept instead, which undoes an unfreezing.
    """
    inspector = _require_inspector(uow)
    month = message.month
    current = message.bulletin
    if month.day != 1 or not isinstance(current, Bulletin) or to_local_day(current.at) < add_months(month, 1):
        raise Invalid("only a whole month that has ended can be frozen", field="month")
    earlier = uow.store(FrozenMonths).get(month)
    if current.frozen_at is not None or (earlier is not None and earlier.is_frozen):
        raise Conflict(_DONE)
    if earlier and message.as_before:
        stored = earlier.bulletin
    else:
        stored = replace(current, frozen_at=uow.now, freezes=())
    return _save(uow, month, earlier, stored, FreezeStep(frozen=True, at=uow.now, by=inspector))


def unfreeze_month(message: UnfreezeMonth, uow: UnitOfWork) -> AssessmentReceipt:
    """解除锁定: let a month's bulletin be computed from its cases again. Raises: Forbidden, Conflict."""
    step = FreezeStep(frozen=False, at=uow.now, by=_require_inspector(uow))
    earlier = uow.store(FrozenMonths).get(message.month)
    if earlier is None or not earlier.is_frozen:
        raise Conflict(_DONE)
    return _save(uow, message.month, earlier, earlier.bulletin, step)


def _require_inspector(uow: UnitOfWork) -> UUID:
    if not uow.principal.has(Role.INSPECTOR):
        raise Forbidden
    return require_account_id(uow.principal)


def _save(
    uow: UnitOfWork, month: date, earlier: FrozenMonth | None, bulletin: Bulletin, step: FreezeStep
) -> AssessmentReceipt:
    steps = (*(earlier.steps if earlier else ()), step)
    saved = FrozenMonth(month=month, is_frozen=step.frozen, steps=steps, bulletin=bulletin)
    uow.store(FrozenMonths).put(month, saved)
    return AssessmentReceipt(at=uow.now)


COMMANDS = (
    command(SetWeights, set_weights),
    command(FreezeMonth, freeze_month),
    command(UnfreezeMonth, unfreeze_month),
)
