"""Command handlers for updates to the register."""

from uuid import UUID

from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_name
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Invalid, NotFound
from contracts.registry.commands.updates import (
    MAX_REASON_LENGTH,
    MIN_REASON_LENGTH,
    ConfirmRegisterUpdate,
    DeclineRegisterUpdate,
    SubmitRegisterUpdate,
    UndoRegisterUpdate,
    WithdrawRegisterUpdate,
)
from contracts.registry.events import UpdateNews
from contracts.registry.views.updates import RegisterUpdateReceipt, UpdateDetails
from contracts.registry.views.updates import UpdateKind as Kind
from contracts.registry.views.updates import UpdateState as State
from services.registry.care.rounds.authority import list_worked_grids
from services.registry.care.rounds.handlers import load_place_for_carer
from services.registry.care.rounds.lookups import find_home
from services.registry.residents.moves.handlers import list_household_members
from services.registry.residents.people.authority import require_served_community
from services.registry.residents.people.errors import UnknownHousehold
from services.registry.residents.people.person import Person
from services.registry.residents.people.settings import get_person_settings
from services.registry.residents.property.buildings import find_building
from services.registry.updates import questions, transfers
from services.registry.updates.entering import enter
from services.registry.updates.matching import find_matches
from services.registry.updates.news import open_update, publish
from services.registry.updates.repeated_deaths import close_if_recorded, close_reports
from services.registry.updates.repository import RegisterUpdates
from services.registry.updates.undoing import undo
from services.registry.updates.update import (
    ARRIVALS,
    TRANSFERS,
    Content,
    RegisterUpdate,
    anonymise,
    has_movers,
    validate,
)
from services.wording import fit_text

_OVERDUE = "WHERE settled_at IS NULL AND reminded_at IS NULL AND due_at < %(now)s FOR UPDATE SKIP LOCKED"


def submit_update(message: SubmitRegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    """报送变动: hand in an update, or enter it at once. Raises: Forbidden, UnknownHousehold, as `enter`."""
    if message.confirm:
        require_served_community(uow.principal)
    details = _validate_and_link(message.details, uow)
    assert uow.principal.account is not None, "only accounts look after households"
    update = open_update(message.update_id, details, uow, by=uow.principal.account)
    if closed := close_if_recorded(update, message.details.person_id, uow):
        return _save(closed, uow)
    if message.confirm:
        known = find_matches(uow.connection, details).choose(same_as=None, is_another_person=False)
        return _enter_and_settle(update, update.content, known, uow)
    publish(update, UpdateNews.SUBMITTED, uow)
    return _save(update, uow)


def confirm_update(message: ConfirmRegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    """确认: enter an update in the register. Raises: Forbidden, NotFound, Conflict, and as `enter`."""
    update = _load_update(message.update_id, State.WAITING, uow)
    content = update.content
    details = _validate_and_link(message.details or content.details, uow)
    update = replace(update, building=find_building(uow.connection, details.household))
    matches = find_matches(uow.connection, details)
    if message.details is not None and not update.is_question:
        reason = _validate_reason(message.reason or "")
        content = Content(details=details, original=content.original or content.details, reason=reason)
        if matches.needs_choice and not (message.same_as or message.is_another_person):
            # The clerk cannot have seen the namesakes of details that are new.
            return _save(replace(update, content=content), uow)
    known = matches.choose(same_as=message.same_as, is_another_person=message.is_another_person)
    if content.original is not None:
        publish(update, UpdateNews.CORRECTED, uow)
    return _enter_and_settle(update, replace(content, details=details), known, uow)


def _enter_and_settle(
    update: RegisterUpdate, content: Content, known: Person | None, uow: UnitOfWork
) -> RegisterUpdateReceipt:
    details = content.details
    person_id, replaced = enter(details, uow, known=known)
    if has_movers(details):
        details = replace(details, members=tuple(each.residence.person_id for each in replaced.movers))
    content = replace(content, details=replace(details, person_id=person_id), replaced=replaced)
    receipt = _settle(update, State.CONFIRMED, content, uow)
    if details.kind is Kind.DEATH and person_id is not None:
        close_reports(person_id, uow)
    return receipt


def decline_update(message: DeclineRegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    """退回: decline an update. Raises: Forbidden, NotFound, Conflict, a text's length."""
    update = _load_update(message.update_id, State.WAITING, uow)
    if not update.is_question:
        publish(update, UpdateNews.DECLINED, uow)
    return _settle(
        update, State.DECLINED, replace(update.content, reason=_validate_reason(message.reason)), uow
    )


def withdraw_update(message: WithdrawRegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    """撤回: withdraw an update. Raises: NotFound, Conflict."""
    update = _load_update(message.update_id, State.WAITING, uow, as_worker=True)
    if update.is_question:
        raise Conflict("only the service centre can close this question")
    return _settle(update, State.WITHDRAWN, update.content, uow)


def undo_update(message: UndoRegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    """撤销: undo a confirmation. Raises: Forbidden, NotFound, Conflict, HeadKnown, a text's length."""
    update = _load_update(message.update_id, State.CONFIRMED, uow)
    reason = _validate_reason(message.reason)
    details, replaced = update.content.details, update.content.replaced
    assert replaced is not None, "it is confirmed"
    undo(details, replaced, uow)
    original = update.content.original
    if replaced.is_new_person or (replaced.transfer and replaced.transfer.new_persons):
        details = anonymise(details)
        original = anonymise(original) if original else None
    publish(update, UpdateNews.UNDONE, uow)
    if details.kind in (Kind.NEW_HEAD, *TRANSFERS):
        questions.ask_again(update.content.details, replaced, uow)
    content = Content(details=details, original=original, reason=reason)
    return _settle(update, State.UNDONE, content, uow)


def remind_of_overdue(database: Database) -> None:
    """Notify the service centres, once, of each update that is overdue."""
    with database.writing(Context.for_system()) as uow:
        for each in uow.store(RegisterUpdates).lock_where(_OVERDUE, {"now": uow.now}):
            publish(each, UpdateNews.OVERDUE, uow)
            _save(replace(each, reminded_at=uow.now), uow)


def _validate_and_link(submitted: UpdateDetails, uow: UnitOfWork) -> UpdateDetails:
    """Validate an update's details, and link them to the resident if exactly one matches.

    Otherwise the clerk chooses the resident later.
    """
    home, _ = load_place_for_carer(submitted.household, uow)
    if home.household is None:
        raise UnknownHousehold(household=submitted.household)
    details = validate(submitted, demo=get_person_settings().demo, today=to_local_day(uow.now))
    if details.kind in ARRIVALS:
        return details
    if details.kind is Kind.INHERITANCE:
        return transfers.link_deceased_owner(details, uow)
    if has_movers(details):
        return _link_members(details, uow)
    matches = [
        each
        for each in list_household_members(uow.connection, home.household)
        if (
            each.person_id == details.person_id
            if details.person_id
            else fold_name(each.name) == fold_name(details.name)
        )
    ]
    if len(matches) != 1:
        return replace(details, person_id=None)
    return replace(details, person_id=matches[0].person_id, name=matches[0].name)


def _link_members(details: UpdateDetails, uow: UnitOfWork) -> UpdateDetails:
    """Record who moves, so that nobody who arrives before the confirmation is moved with them."""
    here = list_household_members(uow.connection, details.household)
    if details.members:
        members = {each.person_id for each in here} & set(details.members)
    else:
        buyers = {fold_name(each.name) for each in details.owners}
        members = {each.person_id for each in here if fold_name(each.name) not in buyers}
    if not members and details.kind is Kind.HOUSEHOLD_MOVE:
        raise Invalid("none of them is on record in this flat; check the address", field="members")
    return replace(
        details, members=tuple(sorted(members)), occupants_leave=details.occupants_leave and bool(members)
    )


def _load_update(
    update_id: UUID, state: State, uow: UnitOfWork, *, as_worker: bool = False
) -> RegisterUpdate:
    """Load an update of the caller's grids (`as_worker`) or community, and check that it is in `state`."""
    community = None if as_worker else require_served_community(uow.principal)
    update = uow.store(RegisterUpdates).get(update_id)
    home = None if update is None else find_home(uow.connection, update.content.details.household)
    if update is None or home is None:
        raise NotFound
    if not (home.grid in list_worked_grids(uow.principal) if as_worker else home.community == community):
        raise NotFound
    if update.state is not state:
        raise Conflict("somebody has dealt with this update meanwhile; reload the page")
    return update


def _validate_reason(text: str) -> str:
    return fit_text(text, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)


def _settle(update: RegisterUpdate, state: State, content: Content, uow: UnitOfWork) -> RegisterUpdateReceipt:
    by = uow.principal.account
    return _save(replace(update, state=state, content=content, settled_by=by, settled_at=uow.now), uow)


def _save(update: RegisterUpdate, uow: UnitOfWork) -> RegisterUpdateReceipt:
    uow.store(RegisterUpdates).put(update.update_id, update)
    return RegisterUpdateReceipt(update_id=update.update_id, state=update.state)


COMMANDS: tuple[CommandRoute, ...] = (
    command(SubmitRegisterUpdate, submit_update),
    command(ConfirmRegisterUpdate, confirm_update),
    command(DeclineRegisterUpdate, decline_update),
    command(WithdrawRegisterUpdate, withdraw_update),
    command(UndoRegisterUpdate, undo_update),
)
