"""Reports of guests 访客, which wait for a dispatcher and have a daily limit. Pure."""

from datetime import datetime

from msgspec.structs import replace

from contracts.intake.commands.cases import Allowance
from contracts.intake.views.danger import DangerStatus
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import copy_category
from services.intake.case.model.errors import GuestLimit
from services.intake.case.steps.alarms import ANSWER_WITHIN


def hold_for_dispatcher(case: Case, exceeded: Allowance | None, *, now: datetime) -> Case:
    """Return a guest's new case, in which even an urgent danger goes to a dispatcher first.

    Beyond the daily limit, only a danger is accepted. Such a case loses its category and its timer, so that a
    flood of guest reports cannot reach a department without a dispatcher. Raises: GuestLimit.
    """
    if exceeded is None:
        if not case.danger.is_active:
            return case
        return case.with_danger(due_at=case.danger.due_at or now + ANSWER_WITHIN)
    if not case.danger.is_active:
        raise GuestLimit
    alarm = replace(case.current_alarm, in_flood=exceeded is Allowance.FLOODED)
    return case.with_danger(
        beyond_limit=True, alarm=alarm, status=DangerStatus.SUSPECTED, due_at=None
    ).with_changes(
        **copy_category(None),
        privacy=replace(case.privacy, unread=True),
    )
