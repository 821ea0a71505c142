"""Command handlers for an election committee's rulings on its roll."""

from datetime import date
from uuid import UUID, uuid4

from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_name
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Invalid, NotFound
from chassis.tables.values import normalise_name
from contracts.envelope import uuid7
from contracts.registry.commands.rulings import (
    MAX_REASON_LENGTH,
    MIN_REASON_LENGTH,
    AddElector,
    RevokeRuling,
    RulingCommand,
    StrikeElector,
)
from contracts.registry.views.electors import ADDING_GROUNDS, RulingGround, RulingReceipt
from services.registry.residents.electors import repository
from services.registry.residents.electors.committee import Committee, require_member
from services.registry.residents.electors.electorate import load_election_electorate
from services.registry.residents.electors.repository import Committees, Rulings
from services.registry.residents.electors.ruling import Grounds, Ruling, check_addition, revoke
from services.registry.residents.people import id_number as numbers
from services.registry.residents.people.caller import parse_phone
from services.registry.residents.people.documents import normalise_number
from services.registry.residents.people.errors import InvalidPerson
from services.registry.residents.people.handlers import get_today
from services.registry.residents.people.persistence import save_person
from services.registry.residents.people.person import Person, check_person
from services.registry.residents.people.phone_changes import PhoneChange, PhoneChangeStore
from services.registry.residents.people.repository import PersonStore, find_by_id_number
from services.registry.residents.people.settings import get_person_settings
from services.wording import fit_text

_WITHOUT_NUMBER = "WHERE birthday = %(birthday)s AND id_number IS NULL AND died_on IS NULL"


def add_elector(message: AddElector, uow: UnitOfWork) -> RulingReceipt:
    """补登选民: add a person to an election's roll.

    Raises: NotFound, Forbidden, Invalid, InvalidPerson, Conflict, TextTooShort, TextTooLong.
    """
    committee, by = _authorize_and_lock(message, uow)
    grounds = _build_grounds(message)
    day = _get_roll_day(committee, uow)
    stated = _build_person(message, uow)
    check_addition(grounds, birthday=stated.birthday, roll_day=day)
    person_id = _find_on_register(stated, uow) or _register(stated, uow)
    _check_no_ruling(person_id, committee, uow)
    electorate = load_election_electorate(uow.connection, committee.election_id, committee.community, day=day)
    if person_id in electorate.adults:
        raise Conflict("this person lives in the community and needs no addition", field="name")
    _check_on_no_other_roll(person_id, committee, uow)
    return _save_ruling(message, person_id, grounds, committee=committee, by=by, uow=uow)


def strike_elector(message: StrikeElector, uow: UnitOfWork) -> RulingReceipt:
    """不予登记: remove a person from an election's roll.

    Raises: NotFound, Forbidden, Invalid, Conflict, TextTooShort, TextTooLong.
    """
    committee, by = _authorize_and_lock(message, uow)
    grounds = _build_grounds(message)
    day = _get_roll_day(committee, uow)
    _check_no_ruling(message.person_id, committee, uow)
    electorate = load_election_electorate(uow.connection, committee.election_id, committee.community, day=day)
    if message.person_id not in electorate.adults:
        raise NotFound("the register no longer has this person here; compile the roll again")
    return _save_ruling(message, message.person_id, grounds, committee=committee, by=by, uow=uow)


def revoke_ruling(message: RevokeRuling, uow: UnitOfWork) -> RulingReceipt:
    """撤销决定: revoke an addition or a removal.

    Raises: NotFound, Forbidden, Conflict, TextTooShort, TextTooLong.
    """
    _, by = _authorize_and_lock(message, uow)
    ruling = uow.store(Rulings).get(message.ruling_id)
    if ruling is None or ruling.election_id != message.election_id:
        raise NotFound
    uow.store(Rulings).put(
        ruling.ruling_id, revoke(ruling, reason=_validate_reason(message), by=by, now=uow.now)
    )
    return RulingReceipt(ruling_id=ruling.ruling_id, person_id=ruling.person_id)


def _authorize_and_lock(message: RulingCommand, uow: UnitOfWork) -> tuple[Committee, UUID]:
    """Check that the caller is a committee member and lock the rolls; return the committee and their id.

    Raises: NotFound, Forbidden.
    """
    committee = uow.store(Committees).get(message.election_id)
    if committee is None:
        raise NotFound
    by = require_member(uow.principal, committee)
    repository.lock_rolls(uow.connection)
    return committee, by


def _validate_reason(message: RulingCommand) -> str:
    return fit_text(message.reason, "reason", MIN_REASON_LENGTH, MAX_REASON_LENGTH)


def _build_grounds(message: AddElector | StrikeElector) -> Grounds:
    """Validate a command's ground for an addition or a removal, and return it with the reason."""
    fitting = ADDING_GROUNDS if isinstance(message, AddElector) else set(RulingGround) - ADDING_GROUNDS
    if message.ground not in fitting:
        raise Invalid(f"ground is one of {', '.join(sorted(fitting))}", field="ground")
    ground = RulingGround(message.ground)
    is_worker = ground is RulingGround.COMMUNITY_WORKER
    since = message.working_since if is_worker and isinstance(message, AddElector) else None
    return Grounds(ground=ground, reason=_validate_reason(message), working_since=since)


def _get_roll_day(committee: Committee, uow: UnitOfWork) -> date:
    return repository.find_roll_day(uow.connection, committee.election_id) or get_today(uow)


def _build_person(message: AddElector, uow: UnitOfWork) -> Person:
    """Build the person from the details that the committee has entered. Raises: InvalidPerson, Invalid."""
    number = normalise_number(message.id_number)
    demo = get_person_settings().demo
    if fault := numbers.find_fault(number, demo=demo, today=get_today(uow)):
        raise InvalidPerson({"id_number": fault})
    person = Person(
        person_id=uuid4(),
        name=normalise_name(message.name),
        birthday=numbers.extract_birthday(number),
        id_number=number,
        phone=parse_phone(message.phone, demo=demo) if message.phone else None,
    )
    check_person(person, demo=demo, today=get_today(uow))
    return person


def _find_on_register(stated: Person, uow: UnitOfWork) -> UUID | None:
    """Return the id of the person with this identity number, or None for a new one. Raises: Conflict."""
    indexes = get_person_settings().vault.list_person_indexes(stated.id_number or "", column="id_number")
    ids = find_by_id_number(uow.connection, indexes).values()
    for known in PersonStore.find(uow.connection, ids).values():
        if fold_name(known.name) != fold_name(stated.name) or known.died_on is not None:
            raise Conflict(
                "the register differs on this identity number; check it, or ask the service centre",
                field="id_number",
            )
        return known.person_id
    # Entered a second time, the same person could be on two rolls.
    unnumbered = PersonStore.read(uow.connection, _WITHOUT_NUMBER, {"birthday": stated.birthday})
    if any(fold_name(each.name) == fold_name(stated.name) for each in unnumbered):
        raise Conflict(
            "this name and birthday are on record without a number; ask the service centre to enter it",
            field="id_number",
        )
    return None


def _register(person: Person, uow: UnitOfWork) -> UUID:
    """Register a person who has no home in the district.

    Their phone number is stored as unconfirmed, because a committee member could have entered the member's
    own number.
    """
    save_person(person, uow)
    if person.phone is not None:
        change = PhoneChange(
            change_id=uuid7(),
            person_id=person.person_id,
            changed_at=uow.now,
            changed_by=uow.principal.account,
            is_removal=False,
            old_number=None,
        )
        uow.store(PhoneChangeStore).put(change.change_id, change)
    return person.person_id


def _check_no_ruling(person_id: UUID, committee: Committee, uow: UnitOfWork) -> None:
    if any(
        each.election_id == committee.election_id for each in uow.store(Rulings).lock_unrevoked(person_id)
    ):
        raise Conflict("there is a ruling on this person already; revoke it first")


def _check_on_no_other_roll(person_id: UUID, committee: Committee, uow: UnitOfWork) -> None:
    """Check that a person is not on the roll of another open election, nor added to one."""
    additions = (each for each in uow.store(Rulings).lock_unrevoked(person_id) if each.is_addition)
    others = (uow.store(Committees).get(each.election_id) for each in additions)
    is_added = any(each is not None and each.members for each in others)
    if is_added or repository.is_on_other_roll(uow.connection, committee.election_id, person_id):
        raise Conflict(
            "this person votes in another community's election; its committee must take them off its roll"
        )


def _save_ruling(
    message: RulingCommand,
    person_id: UUID,
    grounds: Grounds,
    *,
    committee: Committee,
    by: UUID,
    uow: UnitOfWork,
) -> RulingReceipt:
    if uow.store(Rulings).get(message.ruling_id) is not None:
        raise Conflict(ruling_id=str(message.ruling_id))
    ruling = Ruling(
        ruling_id=message.ruling_id,
        election_id=committee.election_id,
        community=committee.community,
        person_id=person_id,
        is_addition=grounds.ground in ADDING_GROUNDS,
        grounds=grounds,
        made_by=by,
        made_at=uow.now,
    )
    uow.store(Rulings).put(ruling.ruling_id, ruling)
    return RulingReceipt(ruling_id=ruling.ruling_id, person_id=person_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(AddElector, add_elector),
    command(StrikeElector, strike_elector),
    command(RevokeRuling, revoke_ruling),
)
