"""The dispatcher's switch, and the list of what was dispatched automatically."""

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.intake.commands.automatic import SetAutomaticDispatch
from contracts.intake.queries import GetAutomaticDispatch, ListAutomaticCases
from contracts.intake.views.automatic import (
    DEFAULT_PRECISION_PERCENT,
    AutomaticCases,
    AutomaticDispatch,
    AutomaticReach,
    AutomaticReceipt,
    AutomaticSetting,
)
from contracts.vocabulary import Role
from services.intake.suggestion.repository import MIN_CASES_FOR_DEPARTMENTS, PRECISIONS
from services.intake.suggestion.suggesting import get_suggester
from services.intake.triage.automatic import repository, rules
from services.intake.triage.automatic.repository import Settings

_MAX_CHANGES = 10


def set_switch(change: SetAutomaticDispatch, uow: UnitOfWork) -> AutomaticReceipt:
    """Save a new version of the switch. Raises: Forbidden, Invalid."""
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    if change.precision_percent not in PRECISIONS:
        raise Invalid("not one of the choices", field="precision_percent")
    latest = uow.store(Settings).lock_latest()
    saved = AutomaticSetting(
        version=latest.version + 1 if latest else 1,
        enabled=change.enabled,
        precision_percent=change.precision_percent,
        saved_at=uow.now,
        saved_by=require_account_id(uow.principal),
    )
    uow.store(Settings).put(saved.version, saved)
    return AutomaticReceipt(version=saved.version)


def get_switch(database: Database, principal: Principal, _query: GetAutomaticDispatch) -> AutomaticDispatch:
    """Return the switch, and the share of reports that each precision would dispatch. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    suggester = get_suggester(database)
    with database.reading() as connection:
        suggester.refresh(connection, to_local_day(cell_now(connection)))
        changes = repository.list_latest_settings(connection, limit=_MAX_CHANGES)
    return AutomaticDispatch(
        enabled=bool(changes) and changes[0].enabled,
        precision_percent=changes[0].precision_percent if changes else DEFAULT_PRECISION_PERCENT,
        fell_back=bool(changes) and changes[0].saved_by is None,
        learned_cases=suggester.models.department_cases,
        needed_cases=MIN_CASES_FOR_DEPARTMENTS,
        reach=tuple(
            AutomaticReach(precision_percent=percent, share=round(each.share, 3))
            for percent, each in sorted(suggester.models.thresholds.items())
        ),
        changes=tuple(changes),
    )


def list_cases(database: Database, principal: Principal, _query: ListAutomaticCases) -> AutomaticCases:
    """Return the latest automatic dispatches. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        return AutomaticCases(items=tuple(repository.list_dispatched(connection, limit=rules.LONG_WINDOW)))


COMMANDS = (command(SetAutomaticDispatch, set_switch),)
QUERIES = (answer(GetAutomaticDispatch, get_switch), answer(ListAutomaticCases, list_cases))
