"""The steps that a caller may take on an assembly now, and what each still requires. Pure."""

from datetime import UTC, datetime

from msgspec.structs import replace

from contracts.governance.views.actions import DecisionAction
from contracts.vocabulary import Role
from services.governance.assembly.assembly import Assembly
from services.governance.assembly.guards import GuardInput
from services.governance.assembly.lifecycle import ASSEMBLY, Step
from services.governance.offers import build_action

_OF_ONE_POINT = frozenset({Step.COUNT_HANDS, Step.CORRECT_HANDS, Step.DISPATCH})
# A notice's time is checked only when the command supplies it.
_LATE_ENOUGH = datetime.max.replace(tzinfo=UTC)


def list_actions(assembly: Assembly, by: Role, *, now: datetime) -> tuple[DecisionAction, ...]:
    """Return the steps available to a role, in table order. An appraisal has a screen of its own."""
    upheld = next((each for each in assembly.objections if each.id in assembly.uncorrected), None)
    # Stand in for what a command would supply, so that the guards judge only the assembly itself.
    facts = GuardInput(
        by=by, now=now, assembly=assembly, held_at=_LATE_ENOUGH, objection=upheld, further=True
    )
    steps = (step for step in ASSEMBLY.commands_in(assembly.state) if step is not Step.APPRAISE)
    return tuple(action for step in steps if (action := _build_action_if_allowed(step, facts)))


def list_open_steps(assembly: Assembly, *, now: datetime) -> tuple[str, ...]:
    """Return the steps that residents can take now, by themselves or at the window."""
    actions = list_actions(assembly, Role.RESIDENT, now=now)
    return tuple(each.step for each in actions if not (each.lacks or each.not_before))


def _build_action_if_allowed(step: Step, facts: GuardInput) -> DecisionAction | None:
    """Return a step with its unmet requirements, or with the points for which it is possible."""
    assembly = facts.existing
    if step not in _OF_ONE_POINT:
        refusals = ASSEMBLY.refusals(assembly.state, step, facts)
        return None if refusals is None else build_action(step, refusals)
    points = tuple(
        str(each.id)
        for each in assembly.agenda
        if ASSEMBLY.refusals(assembly.state, step, replace(facts, point=each)) == []
    )
    return DecisionAction(step=step, only=points) if points else None
