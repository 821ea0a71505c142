"""What a death or a move does to one commitment. Pure."""

from datetime import date, datetime

from msgspec.structs import asdict, replace

from chassis.lifecycle import Trigger
from contracts.registry.views.rounds import CommitmentChange
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentState as State
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.lifecycle import Actor, GuardInput, Step, transition


def get_home(commitment: Commitment) -> Home:
    """Return the place of a commitment."""
    return Home(community=commitment.community, grid=commitment.grid, household=commitment.household)


def relocate(commitment: Commitment, home: Home, *, today: date, is_undoing: bool = False) -> Commitment:
    """Return a commitment at its new place.

    A team works only in its own community, so a task that leaves it has to be offered again.
    """
    moved = replace(commitment, **asdict(home), change=CommitmentChange.ARRIVED)
    if is_undoing and home.household == commitment.came_from:
        moved = replace(moved, change=None, moved_on=None, came_from=None)
    elif home.household != commitment.household:
        moved = replace(moved, moved_on=today, came_from=commitment.household)
    if commitment.state is State.OFFERED and home.community != commitment.community:
        state = take_step(commitment, Step.RECALL)
        return replace(moved, state=state, team_id=None, task=None, organiser=None, helpers=())
    return moved


def lapse(commitment: Commitment, cause: CommitmentChange, *, now: datetime) -> Commitment:
    """自动结束: end a commitment because those to whom it is owed have died or left the district."""
    state = take_step(commitment, Step.LAPSE)
    return replace(commitment, state=state, ended_at=now, alarm_at=None, change=cause)


def resume(lapsed: Commitment) -> Commitment:
    """恢复: open a commitment again, because a death was undone or the person is back."""
    is_offered = lapsed.kind is Kind.HELP and lapsed.team_id is not None
    state = take_step(lapsed, Step.RESUME_OFFER if is_offered else Step.RESUME)
    return replace(lapsed, state=state, ended_at=None, change=None)


def take_step(commitment: Commitment, step: Step) -> State:
    """Return the state to which the system's own step leads."""
    facts = GuardInput(by=Actor.SYSTEM, kind=commitment.kind)
    row = transition(commitment.state, step, facts, kind=Trigger.TIMER)
    assert row is not None, "the caller has checked the kind and the state"
    return row.target
