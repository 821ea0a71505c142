"""Command handlers that record and answer data requests."""

from uuid import UUID

import msgspec

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import require_account_id
from chassis.processing.commands import CommandRoute, command
from chassis.processing.queries import answer_in_context
from chassis.refusal import Forbidden, NotFound
from contracts.registry.commands.privacy import AnswerDataRequest, AskAboutOwnData, NoteDataRequest
from contracts.registry.queries.privacy import DeleteGuest
from contracts.registry.views.privacy import DataRequestReceipt, DataWish, StillNeeded
from contracts.registry.views.privacy import DataRequestState as State
from services.registry.privacy import repository
from services.registry.privacy.deletion import delete_person
from services.registry.privacy.errors import AskedBefore, DataStillNeeded
from services.registry.privacy.repository import DataRequests
from services.registry.privacy.request import DataRequest, apply_answer, validate_text
from services.registry.residents.people import reads
from services.registry.residents.people.authority import require_managed_community
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson


def ask_about_own_data(command: AskAboutOwnData, uow: UnitOfWork) -> DataRequestReceipt:
    """申请更正、删除: request the correction or deletion of the caller's own data.

    Raises: Forbidden, ProofNeeded, UnknownPerson, AskedBefore, Invalid.
    """
    person_id = uow.principal.account
    if person_id is None:
        raise Forbidden
    if not uow.principal.is_proven:
        raise ProofNeeded
    return _create_request(command, person_id, reads.find_person_community(uow.connection, person_id), uow)


def note_data_request(command: NoteDataRequest, uow: UnitOfWork) -> DataRequestReceipt:
    """代为登记申请: record a request on a resident's behalf.

    Raises: Forbidden, UnknownPerson, AskedBefore, Invalid.
    """
    community = require_managed_community(uow.principal)
    if reads.find_person_community(uow.connection, command.person_id) != community:
        raise UnknownPerson
    return _create_request(command, command.person_id, community, uow)


def _create_request(
    command: AskAboutOwnData | NoteDataRequest, person_id: UUID, community: str | None, uow: UnitOfWork
) -> DataRequestReceipt:
    """Store a new request. Raises: UnknownPerson, AskedBefore, Invalid."""
    if community is None:
        raise UnknownPerson
    if repository.has_pending(uow.connection, person_id, command.kind):
        raise AskedBefore
    request = DataRequest(
        request_id=command.request_id,
        person_id=person_id,
        community=community,
        kind=command.kind,
        state=State.OPEN,
        text=validate_text(command.text, field="text", required=command.kind is DataWish.CORRECTION),
        asked_by=uow.principal.subject,
        asked_at=uow.now,
    )
    uow.store(DataRequests).put(request.request_id, request)
    return _build_receipt(request)


def _build_receipt(request: DataRequest) -> DataRequestReceipt:
    return DataRequestReceipt(request_id=request.request_id, kind=request.kind, state=request.state)


def answer_data_request(command: AnswerDataRequest, uow: UnitOfWork) -> DataRequestReceipt:
    """办理申请: approve or decline a request, and delete the data after a second approval.

    Raises: Forbidden, NotFound, IllegalTransition, AnotherClerk, DataStillNeeded, Invalid.
    """
    community = require_managed_community(uow.principal)
    known = uow.store(DataRequests).get(command.request_id)
    if known is None or (known.community, known.person_id) != (community, command.person_id):
        raise NotFound
    request = apply_answer(
        known, agreed=command.agreed, answer=command.answer, by=uow.principal.subject, now=uow.now
    )
    if command.agreed and request.kind is DataWish.DELETION:
        needed = repository.find_reasons_to_keep(uow.connection, request.person_id)
        if command.open_cases:
            needed = (*needed, StillNeeded.CASE)
        if needed:
            raise DataStillNeeded(needed)
        if request.state is State.DONE:
            request = msgspec.structs.replace(request, text=None, answer=None)
            delete_person(uow, request.person_id, at=uow.now)
    uow.store(DataRequests).put(request.request_id, request)
    return _build_receipt(request)


def delete_guest(database: Database, context: Context, query: DeleteGuest) -> None:
    """Delete the data of the caller, who is a guest.

    No approval is needed, because a guest belongs to no community that could check the request.

    Raises: Forbidden, DataStillNeeded.
    """
    principal = context.require_principal()
    if not principal.is_guest:
        raise Forbidden("you are on the register; ask for the deletion at My data")
    if query.open_cases:
        raise DataStillNeeded([StillNeeded.CASE])
    guest_id = require_account_id(principal)
    name = "".join(filter(str.isprintable, query.name)).strip()
    with database.writing(context) as uow:
        if not reads.was_deleted(uow.connection, guest_id):
            delete_person(uow, guest_id, at=uow.now, stated_name=name)


QUERIES = (answer_in_context(DeleteGuest, delete_guest),)
COMMANDS: tuple[CommandRoute, ...] = (
    command(AskAboutOwnData, ask_about_own_data),
    command(NoteDataRequest, note_data_request),
    command(
        AnswerDataRequest, answer_data_request, loads=((DataRequests, lambda command: command.request_id),)
    ),
)
