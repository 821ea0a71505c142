"""Handlers that record callers, reveal them for return visits and delete them on expiry."""

from uuid import UUID

import structlog

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden
from contracts.registry.commands.people import NoteCaller
from contracts.registry.queries.people import RevealPerson
from contracts.registry.views.people import CallerNoted, PersonRevealed, Revealable
from contracts.vocabulary import Role
from services.registry import metrics
from services.registry.residents.people import caller_repository, reads
from services.registry.residents.people.caller import Caller, build_caller
from services.registry.residents.people.caller_repository import Callers
from services.registry.residents.people.errors import UnknownPerson
from services.registry.residents.people.settings import get_person_settings

log = structlog.get_logger()
_KEPT = (Revealable.NAME, Revealable.PHONE)


def note_caller(command: NoteCaller, uow: UnitOfWork) -> CallerNoted:
    """登记来电人: record a caller's phone number and name. Raises: Forbidden, Conflict, Invalid."""
    if not uow.principal.has(Role.HOTLINE, Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER):
        raise Forbidden
    if reads.was_deleted(uow.connection, command.caller_id):
        raise Conflict(caller_id=str(command.caller_id))
    caller = build_caller(
        command.caller_id,
        phone=command.phone,
        name=command.name,
        by=uow.principal.subject,
        demo=get_person_settings().demo,
        now=uow.now,
    )
    uow.store(Callers).put(caller.caller_id, caller)
    return CallerNoted(caller=caller.caller_id, kept_until=caller.expires_at)


def find_unexpired_caller(uow: UnitOfWork, caller_id: UUID) -> Caller | None:
    """Return a noted caller, unless their retention period is over."""
    caller = uow.store(Callers).get(caller_id)
    return None if caller is None or caller.expires_at <= uow.now else caller


def reveal(uow: UnitOfWork, query: RevealPerson, reason: str) -> PersonRevealed:
    """Return a caller's name and phone number, and log the disclosure with its reason.

    Raises: Forbidden unless the user is a clerk or works at the district centre; UnknownPerson.
    """
    if not uow.principal.has(Role.CLERK, Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    caller = find_unexpired_caller(uow, query.person_id)
    if caller is None:
        raise UnknownPerson
    fields = sorted({*query.fields} & {*_KEPT})
    caller_repository.log_reveal(
        uow.connection,
        caller_id=caller.caller_id,
        revealed_to=uow.principal.subject,
        fields=fields,
        reason=reason,
    )
    uow.after_commit(metrics.REVEALS.inc)
    return PersonRevealed(
        person_id=caller.caller_id, **{str(field): getattr(caller, field) or None for field in fields}
    )


def delete_expired_callers(database: Database) -> None:
    """Delete the callers who are past their retention period."""
    with database.engine.begin() as connection:
        number = caller_repository.delete_expired(connection)
    if number:
        log.info("callers.forgotten", callers=number)


COMMANDS: tuple[CommandRoute, ...] = (command(NoteCaller, note_caller),)
