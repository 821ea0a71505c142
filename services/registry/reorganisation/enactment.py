"""生效: puts a reorganisation into force, writing all its changes and its event in one transaction."""

from datetime import date, timedelta

import structlog

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.local_time import to_local_day
from contracts.registry.views.accounts import AccountAction
from contracts.registry.views.organisation import ElectedBody
from services.registry.accounts.handlers import define_account
from services.registry.accounts.history import record
from services.registry.care.community.repository import Listings
from services.registry.care.party import departures as party
from services.registry.care.party.repository import Secretaries, Secretary
from services.registry.committees import departures as committees
from services.registry.places.organisation.repository import lock_definitions
from services.registry.places.reference import handlers as reference
from services.registry.places.reference.draft import Draft
from services.registry.reorganisation import repository, transfers
from services.registry.reorganisation.buildings import follow_buildings
from services.registry.reorganisation.errors import InvalidPlan
from services.registry.reorganisation.handlers import save
from services.registry.reorganisation.lifecycle import Actor, GuardInput, Step, transition
from services.registry.reorganisation.outcome import Outcome
from services.registry.reorganisation.reorganisation import Enactment, Reorganisation, put_in_force
from services.registry.reorganisation.repository import Reorganisations
from services.registry.reorganisation.reversal import reverse_plan

log = structlog.get_logger()


def enact_due(database: Database) -> None:
    """Put the due reorganisation into force. If its plan no longer fits the district, leave it pending."""
    with database.reading() as connection:
        if not repository.is_due(connection):
            return
    # Its plan was checked against the reference data of its day.
    reference.apply_due(database)
    with database.writing(Context.for_system()) as uow:
        lock_definitions(uow.connection)
        found = _find_next_due(uow.store(Reorganisations).load_all(), to_local_day(uow.now))
        if found is None:
            return
        transfers.lock_staff_and_listings(uow.connection)
        try:
            outcome = repository.compute_outcome(uow.connection, found, today=to_local_day(uow.now))
        except InvalidPlan:
            return
        _enact(found, outcome, uow)
    log.info("reorganisation.in_force", reorganisation_id=str(found.reorganisation_id))


def _find_next_due(reorganisations: list[Reorganisation], today: date) -> Reorganisation | None:
    """Return the reorganisation that is due, if any.

    At most one reorganisation comes into force per day, because a place has one version per day.
    """
    earliest = max(
        (each.in_force_on + timedelta(days=1) for each in reorganisations if each.in_force_on), default=today
    )
    for each in reorganisations:
        facts = GuardInput(by=Actor.SYSTEM, today=today, not_before=max(each.effective_on, earliest))
        if transition(each.state, Step.ENTER_INTO_FORCE, facts, kind=Trigger.TIMER) is not None:
            return each
    return None


def _enact(found: Reorganisation, outcome: Outcome, uow: UnitOfWork) -> None:
    """Write all changes of a reorganisation, and publish its event."""
    unrepresented = found.list_communities_without(ElectedBody.REPRESENTATIVES)
    event = outcome.to_event(found.reorganisation_id, undoes=found.undoes, unrepresented=unrepresented)
    done = Enactment(
        event=event,
        effects=outcome.summarise_effects(),
        staff=outcome.list_staff_changes(),
        way_back=reverse_plan(outcome),
    )
    save(put_in_force(found, done), uow, event)
    Draft(uow, outcome.tree.on).save_reorganised(outcome.tree.changed.values())
    Draft(uow, outcome.tree.on).save_departments(outcome.offices.changed)
    # Staff may go to a new office.
    uow.keep()
    uow.flush()
    for key, account in outcome.staff.items():
        if account != outcome.district.staff[key]:
            define_account(account, uow)
            record(uow, key, AccountAction.CHANGED, appointments=account.appointments)
    for key, listed in outcome.listings.items():
        if listed != outcome.district.listings[key]:
            uow.store(Listings).put(key, listed)
    for community, account_id in outcome.list_new_secretaries().items():
        uow.store(Secretaries).put(community, Secretary(organisation=community, account_id=account_id))
    # The rest is found by the new tree.
    uow.keep()
    uow.flush()
    follow_buildings(uow, heirs=outcome.tree.heirs, units=outcome.tree.list_changed_units())
    for report_dissolved in (committees.report_dissolved, party.report_dissolved):
        report_dissolved([each.community for each in event.ended], uow)
    transfers.transfer_institutions(uow.connection, outcome.tree)
