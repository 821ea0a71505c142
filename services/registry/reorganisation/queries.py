"""Query handlers for the public and the staff views of reorganisations."""

from collections import defaultdict
from datetime import date
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, NotFound
from contracts.plan_faults import PLAN_FAULTS
from contracts.registry.queries import organisation as asks
from contracts.registry.views import organisation as views
from contracts.registry.views.organisation import ElectedBody
from contracts.registry.views.organisation import ReorganisationState as State
from contracts.vocabulary import Name, Role
from services.registry.committees import repository as committees
from services.registry.committees.committee import HANDOVER
from services.registry.places.organisation.areas import load_areas
from services.registry.places.organisation.repository import PlaceStore
from services.registry.reorganisation import repository
from services.registry.reorganisation.errors import InvalidPlan
from services.registry.reorganisation.lifecycle import REORGANISATION, Step
from services.registry.reorganisation.outcome import Outcome
from services.registry.reorganisation.reorganisation import Reorganisation, find_role
from services.registry.reorganisation.repository import Reorganisations

_DISTRICT = (Role.DISPATCHER, Role.INSPECTOR)
_COMMUNITIES = (Role.CLERK, Role.COMMITTEE)


def list_published(database: Database, _query: asks.ListReorganisations) -> views.Reorganisations:
    """Return the reorganisations that have been published for comments."""
    return _list_summaries(database, with_drafts=False)


def list_for_staff(
    database: Database, principal: Principal, _query: asks.ListReorganisationFiles
) -> views.Reorganisations:
    """Return the reorganisations that the calling member of staff may see. Raises: Forbidden."""
    return _list_summaries(database, with_drafts=_works_for_district(principal))


def get_reorganisation(database: Database, query: asks.GetReorganisation) -> views.ReorganisationView:
    """Return the public view of a published reorganisation. Raises: NotFound."""
    with database.reading() as connection:
        found, today = _load_reorganisation(connection, query.reorganisation_id, with_drafts=False)
        return _build_public_view(found, _compute_pending_outcome(connection, found, today), today)


def get_staff_view(
    database: Database, principal: Principal, query: asks.GetReorganisationFile
) -> views.ReorganisationFile:
    """Return the staff view of a reorganisation, with staff moves and the handover.

    Raises: Forbidden, NotFound.
    """
    sees_all = _works_for_district(principal)
    with database.reading() as connection:
        found, today = _load_reorganisation(connection, query.reorganisation_id, with_drafts=sees_all)
        outcome = _compute_pending_outcome(connection, found, today)
    staff = (
        found.done.staff
        if found.done
        else outcome.list_staff_changes()
        if isinstance(outcome, Outcome)
        else ()
    )
    own = set(principal.communities)
    return views.ReorganisationFile(
        version=found.version,
        public=_build_public_view(found, outcome, today),
        plan=found.plan if sees_all else None,
        obstacle=_build_obstacle_view(outcome) if isinstance(outcome, InvalidPlan) else None,
        staff=tuple(each for each in staff if sees_all or own & {each.before, each.after}),
        handover=tuple(each for each in found.handover if sees_all or each.heir in own),
        handover_due_on=found.in_force_on and found.in_force_on + HANDOVER,
        steps=tuple(
            each for each in REORGANISATION.commands_in(found.state) if _may_take_step(found, each, principal)
        ),
    )


def get_planned_event(
    database: Database, principal: Principal, query: asks.GetPlannedEvent
) -> views.PlannedEvent:
    """Return a reorganisation's event, or a preview of it if it is not in force yet.

    Raises: Forbidden, NotFound, InvalidPlan.
    """
    if not _works_for_district(principal):
        raise Forbidden
    with database.reading() as connection:
        found, today = _load_reorganisation(connection, query.reorganisation_id, with_drafts=True)
        if found.done is not None:
            return views.PlannedEvent(event=found.done.event)
        outcome = repository.compute_outcome(connection, found, today=today)
    return views.PlannedEvent(
        event=outcome.to_event(found.reorganisation_id, undoes=found.undoes, unrepresented=[]),
        ending_offices=tuple(outcome.offices.heirs),
    )


def get_reorganised(database: Database, _query: asks.GetReorganised) -> views.Reorganised:
    """Return a counter of changes to staff's rights, what communities inherited, and street offices' areas.

    The counter adds up the reorganisations in force and the changes to elected committees.
    """
    with database.reading() as connection:
        count = repository.count_in_force(connection) + committees.get_revision(connection)
        clause = "WHERE tier IN ('street', 'community') AND successors <> '[]' ORDER BY code"
        ended = PlaceStore.read(connection, clause, {}) if count else []
        areas = load_areas(connection)
    heirs = {each.value.code: each.value.successors[0] for each in ended}
    inherited = defaultdict[str, tuple[str, ...]](tuple)
    for code in heirs:
        heir = code
        while heir in heirs:
            heir = heirs[heir]
        inherited[heir] += (code,)
    for office, places in areas.items():
        areas[office] += tuple(code for heir in places for code in inherited.get(heir, ()))
    return views.Reorganised(count=count, inherited=dict(inherited), areas=areas)


def _works_for_district(principal: Principal) -> bool:
    """Return whether the caller works for the district rather than a community. Raises: Forbidden."""
    if not principal.has(*_DISTRICT, *_COMMUNITIES):
        raise Forbidden
    return principal.has(*_DISTRICT)


def _may_take_step(found: Reorganisation, step: Step, principal: Principal) -> bool:
    is_left = {
        Step.RECORD_ELECTION: any(found.list_communities_without(each) for each in ElectedBody)
        or (found.elections and not found.done),
        Step.SETTLE: not found.handover_open,
    }
    return bool(is_left.get(step, True)) and find_role(found, step, principal) is not None


def _list_summaries(database: Database, *, with_drafts: bool) -> views.Reorganisations:
    with database.reading() as connection:
        found = repository.load_all(connection)
        today = to_local_day(cell_now(connection))
    shown = (each for each in found if with_drafts or each.consulted_until)
    return views.Reorganisations(items=tuple(_build_summary_view(each, today) for each in shown))


def _load_reorganisation(
    connection: Connection, key: UUID, *, with_drafts: bool
) -> tuple[Reorganisation, date]:
    found = Reorganisations.find(connection, [key]).get(key)
    if found is None or not (with_drafts or found.consulted_until):
        raise NotFound
    return found, to_local_day(cell_now(connection))


def _compute_pending_outcome(
    connection: Connection, found: Reorganisation, today: date
) -> Outcome | InvalidPlan | None:
    """Return the outcome of a pending reorganisation's plan, or the refusal if the plan no longer fits.

    Return None if the reorganisation is not pending.
    """
    if found.done is not None or found.state is State.WITHDRAWN:
        return None
    try:
        return repository.compute_outcome(connection, found, today=today)
    except InvalidPlan as refusal:
        return refusal


def _build_obstacle_view(refusal: InvalidPlan) -> views.Obstacle:
    why = PLAN_FAULTS[refusal.why]
    return views.Obstacle(item=refusal.item, why=Name(zh=why.zh, en=why.en))


def _build_summary_view(found: Reorganisation, today: date) -> views.ReorganisationSummary:
    return views.ReorganisationSummary(
        reorganisation_id=found.reorganisation_id,
        title=found.title,
        state=found.state,
        effective_on=found.effective_on,
        in_force_on=found.in_force_on,
        handover_open=found.handover_open,
        handover_overdue=found.handover_open if found.is_overdue(today) else 0,
    )


def _build_public_view(
    found: Reorganisation, outcome: Outcome | InvalidPlan | None, today: date
) -> views.ReorganisationView:
    recorded = found.done.effects if found.done else None
    return views.ReorganisationView(
        **msgspec.structs.asdict(_build_summary_view(found, today)),
        undoes=found.undoes,
        consulted_until=found.consulted_until,
        document=found.document,
        opinions=found.opinions,
        reason=found.reason,
        effects=outcome.summarise_effects() if isinstance(outcome, Outcome) else recorded,
        elections=found.elections,
    )


QUERIES = (
    answer_anyone(asks.ListReorganisations, list_published),
    answer_anyone(asks.GetReorganisation, get_reorganisation),
    answer_anyone(asks.GetReorganised, get_reorganised),
    answer(asks.ListReorganisationFiles, list_for_staff),
    answer(asks.GetReorganisationFile, get_staff_view),
    answer(asks.GetPlannedEvent, get_planned_event),
)
