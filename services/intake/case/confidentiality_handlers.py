"""Handlers of the commands on a case's confidentiality."""

from operator import attrgetter

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands.cases import LiftConfidentiality, MarkConfidential, RedactCase
from contracts.intake.views.cases import CaseReceipt
from services.intake.case.case import Case, Decided, Mover
from services.intake.case.lifecycle import By
from services.intake.case.persistence import case_of_command, save
from services.intake.case.repository import CaseStore, WaitStore
from services.intake.case.steps import confidentiality
from services.intake.case.time_limits import waited_for


def mark(command: MarkConfidential, uow: UnitOfWork) -> CaseReceipt:
    """设为保密."""
    case = case_of_command(uow, command.case_id)
    decided = confidentiality.mark(case, command, uow.principal, now=uow.now)
    mark_split_cases(decided.case, uow)
    return _save(decided, uow)


def lift(command: LiftConfidentiality, uow: UnitOfWork) -> CaseReceipt:
    """取消保密."""
    case = case_of_command(uow, command.case_id)
    return _save(confidentiality.lift(case, command, uow.principal, now=uow.now), uow)


def redact(command: RedactCase, uow: UnitOfWork) -> CaseReceipt:
    """写转办稿."""
    case = case_of_command(uow, command.case_id)
    return save(confidentiality.redact(case, command, uow.principal, now=uow.now), uow)


def mark_split_cases(case: Case, uow: UnitOfWork) -> None:
    """Mark every case out of the same report as a confidential one: they share words and pictures."""
    mover = Mover(case.confidential_by or By.DISPATCHER, uow.now, uow.principal.account)
    done, left = {case.case_id}, list(case.split_with)
    while left:
        other = case_of_command(uow, left.pop())
        done.add(other.case_id)
        left += [each for each in other.split_with if each not in done]
        _save(confidentiality.marked(other, mover), uow)


def _save(decided: Decided, uow: UnitOfWork) -> CaseReceipt:
    """Store a decision; a return visit that is due passes between clerk and dispatcher."""
    case, waits = decided.case, uow.store(WaitStore)
    wait = waits.get(case.case_id)
    if wait is not None:
        waits.put(case.case_id, msgspec.structs.replace(wait, waits_for=waited_for(case)))
    return save(decided, uow)


_OF_CASE = (CaseStore, attrgetter("case_id"))
COMMANDS = (
    command(MarkConfidential, mark, loads=(_OF_CASE,)),
    command(LiftConfidentiality, lift, loads=(_OF_CASE,)),
    command(RedactCase, redact, loads=(_OF_CASE,)),
)
