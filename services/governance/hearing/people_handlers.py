"""Command handlers for the participants of a hearing: registering, checking in, speaking, signing."""

import secrets
from operator import attrgetter

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.governance.commands import hearings as commands
from contracts.governance.views.hearings import HearingReceipt, RegistrationReceipt
from contracts.vocabulary import Role
from services.governance.authority import Actor
from services.governance.hearing import taking_part
from services.governance.hearing.errors import NotPresent, UnknownRegistration
from services.governance.hearing.handlers import (
    HEARING,
    build_guard_input,
    find_registration,
    load_for_step,
    save,
)
from services.governance.hearing.hearing import Hearing, Registration
from services.governance.hearing.lifecycle import Step
from services.governance.hearing.repository import Registrations
from services.governance.reference.departures import refuse_dead

# Omits characters that are easily confused when read or heard.
_LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"
_CODE_LENGTH = 8


def register_for_hearing(message: commands.RegisterForHearing, uow: UnitOfWork) -> RegistrationReceipt:
    """报名: register for a hearing.

    Raises: Forbidden, UnknownHearing, IllegalTransition, RegistrationOver, RegisteredBefore, Conflict.
    """
    hearing, by = load_for_step(message.hearing_id, Step.REGISTER, uow)
    account = by.account_id if by.role is Role.RESIDENT else message.person_id
    refuse_dead([account], uow)
    others = uow.store(Registrations).list_active(hearing.id)
    registered = account is not None and any(each.account_id == account for each in others)
    code = "".join(secrets.choice(_LETTERS) for _ in range(_CODE_LENGTH))
    attended = taking_part.register(
        hearing,
        message,
        build_guard_input(hearing, by, uow, registered=registered),
        account_id=account,
        code=code,
    )
    uow.store(Registrations).put(attended.registration.id, attended.registration)
    save(attended.hearing, uow, step=Step.REGISTER, by=by)
    return RegistrationReceipt(
        hearing_id=hearing.id, registration_id=attended.registration.id, code=attended.registration.code
    )


def withdraw_registration(message: commands.WithdrawRegistration, uow: UnitOfWork) -> HearingReceipt:
    """取消报名: withdraw a registration.

    Raises: Forbidden, UnknownHearing, UnknownRegistration, or a guard's refusal.
    """
    hearing, by = load_for_step(message.hearing_id, Step.WITHDRAW, uow)
    person = _check_ownership(find_registration(hearing, message.registration_id, uow), by)
    left = taking_part.withdraw(hearing, build_guard_input(hearing, by, uow, person=person))
    uow.store(Registrations).put(left.registration.id, left.registration)
    return save(left.hearing, uow, step=Step.WITHDRAW, by=by)


def check_in(message: commands.CheckIn, uow: UnitOfWork) -> HearingReceipt:
    """签到: check in a panel member.

    Raises: Forbidden, UnknownHearing, IllegalTransition, UnknownRegistration, Conflict.
    """
    hearing, by = load_for_step(message.hearing_id, Step.CHECK_IN, uow)
    person = find_registration(hearing, message.registration_id, uow) if message.registration_id else None
    attended = taking_part.check_in(
        hearing, message.code or "", build_guard_input(hearing, by, uow, person=person)
    )
    refuse_dead([attended.registration.account_id], uow)
    uow.store(Registrations).put(attended.registration.id, attended.registration)
    return save(attended.hearing, uow, step=Step.CHECK_IN, by=by)


def undo_check_in(message: commands.UndoCheckIn, uow: UnitOfWork) -> HearingReceipt:
    """撤销签到: undo a check-in.

    Raises: Forbidden, UnknownHearing, IllegalTransition, UnknownRegistration.
    """
    hearing, by = load_for_step(message.hearing_id, Step.UNDO_CHECK_IN, uow)
    person = find_registration(hearing, message.registration_id, uow)
    undone = taking_part.undo_check_in(hearing, build_guard_input(hearing, by, uow, person=person))
    uow.store(Registrations).put(undone.registration.id, undone.registration)
    return save(undone.hearing, uow, step=Step.UNDO_CHECK_IN, by=by)


def ask_floor(message: commands.AskFloor, uow: UnitOfWork) -> HearingReceipt:
    """申请发言: ask for the floor.

    Raises: Forbidden, UnknownHearing, UnknownRegistration, IllegalTransition, NotPresent.
    """
    hearing, by = load_for_step(message.hearing_id, Step.ASK_FLOOR, uow)
    person = _check_ownership(find_registration(hearing, message.registration_id, uow), by)
    asked = taking_part.ask_floor(hearing, build_guard_input(hearing, by, uow, person=person))
    return save(asked, uow, step=Step.ASK_FLOOR, by=by)


def give_floor(message: commands.GiveFloor, uow: UnitOfWork) -> HearingReceipt:
    """请发言: give a participant the floor.

    Raises: Forbidden, UnknownHearing, UnknownRegistration, or a guard's refusal.
    """
    hearing, by = load_for_step(message.hearing_id, Step.GIVE_FLOOR, uow)
    person = find_registration(hearing, message.registration_id, uow)
    changed = taking_part.give_floor(hearing, build_guard_input(hearing, by, uow, person=person))
    return save(changed, uow, step=Step.GIVE_FLOOR, by=by)


def submit_evidence(message: commands.SubmitEvidence, uow: UnitOfWork) -> HearingReceipt:
    """提交材料: submit evidence.

    Raises: Forbidden, UnknownHearing, IllegalTransition, NotPresent, Invalid.
    """
    hearing, by = load_for_step(message.hearing_id, Step.SUBMIT_EVIDENCE, uow)
    if by.role is Role.RESIDENT and not _is_present(hearing, by, uow):
        raise NotPresent
    submitted = taking_part.submit_evidence(hearing, message.evidence, build_guard_input(hearing, by, uow))
    return save(submitted, uow, step=Step.SUBMIT_EVIDENCE, by=by)


def record_opinion(message: commands.RecordOpinion, uow: UnitOfWork) -> HearingReceipt:
    """记录意见: record an opinion.

    Raises: Forbidden, UnknownHearing, UnknownRegistration, TextTooShort, TextTooLong, or a guard's refusal.
    """
    hearing, by = load_for_step(message.hearing_id, Step.RECORD_OPINION, uow)
    person = find_registration(hearing, message.registration_id, uow)
    recorded = taking_part.record_opinion(
        hearing, message, build_guard_input(hearing, by, uow, person=person)
    )
    return save(recorded, uow, step=Step.RECORD_OPINION, by=by)


def correct_opinion(message: commands.CorrectOpinion, uow: UnitOfWork) -> HearingReceipt:
    """更正意见: correct an opinion.

    Raises: Forbidden, UnknownHearing, UnknownOpinion, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    hearing, by = load_for_step(message.hearing_id, Step.CORRECT_OPINION, uow)
    corrected = taking_part.correct_opinion(hearing, message, build_guard_input(hearing, by, uow))
    return save(corrected, uow, step=Step.CORRECT_OPINION, by=by)


def sign_minutes(message: commands.SignMinutes, uow: UnitOfWork) -> HearingReceipt:
    """签署笔录: sign the minutes, or refuse to.

    Raises: Forbidden, UnknownHearing, UnknownRegistration, TextTooShort, TextTooLong, or a guard's refusal.
    """
    hearing, by = load_for_step(message.hearing_id, Step.SIGN_MINUTES, uow)
    person = _check_ownership(find_registration(hearing, message.registration_id, uow), by)
    if not (message.absent or message.on_paper):
        refuse_dead([person.account_id], uow)
    attended = taking_part.sign(hearing, message, build_guard_input(hearing, by, uow, person=person))
    uow.store(Registrations).put(attended.registration.id, attended.registration)
    return save(attended.hearing, uow, step=Step.SIGN_MINUTES, by=by)


def _check_ownership(registration: Registration, by: Actor) -> Registration:
    """Return the registration, after checking that a resident acts only on their own registration.

    Raises: UnknownRegistration.
    """
    if by.role is Role.RESIDENT and registration.account_id != by.account_id:
        raise UnknownRegistration
    return registration


def _is_present(hearing: Hearing, by: Actor, uow: UnitOfWork) -> bool:
    registrations = uow.store(Registrations).list_active(hearing.id)
    return any(each.account_id == by.account_id and each.present for each in registrations)


_REGISTRATION = (Registrations, attrgetter("registration_id"))

COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.RegisterForHearing, register_for_hearing, loads=(HEARING,)),
    command(commands.WithdrawRegistration, withdraw_registration, loads=(HEARING, _REGISTRATION)),
    command(commands.CheckIn, check_in, loads=(HEARING,)),
    command(commands.UndoCheckIn, undo_check_in, loads=(HEARING, _REGISTRATION)),
    command(commands.AskFloor, ask_floor, loads=(HEARING, _REGISTRATION)),
    command(commands.GiveFloor, give_floor, loads=(HEARING, _REGISTRATION)),
    command(commands.SubmitEvidence, submit_evidence, loads=(HEARING,)),
    command(commands.RecordOpinion, record_opinion, loads=(HEARING, _REGISTRATION)),
    command(commands.CorrectOpinion, correct_opinion, loads=(HEARING,)),
    command(commands.SignMinutes, sign_minutes, loads=(HEARING, _REGISTRATION)),
)
