"""Command handlers for the confidentiality of a case."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

import msgspec

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from chassis.secrecy import asks_for_secrecy
from contracts.intake.commands.cases import NameAccused
from contracts.intake.views.cases import CaseReceipt
from contracts.vocabulary import Role
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.model.states import By
from services.intake.case.steps import complaints, confidentiality
from services.intake.case.store.repository import OF_CASE
from services.intake.case.store.saving import load_for_command, save
from services.intake.reference.repository import find_unknown_departments
from services.refusals import UnknownDepartment

Handler = Callable[[Any, UnitOfWork], CaseReceipt]
# The web client writes these before the hotline's own words when it ends a ticket.
_ENDINGS = ("退回市平台：", "热线答复：", "撤回：")


def mark_for_caller(case_id: UUID, uow: UnitOfWork) -> CaseReceipt:
    """Mark a case and the cases split from it as confidential, in the name of the reporter."""
    actor = Actor(By.REPORTER, uow.now, uow.principal.account)
    return save(confidentiality.apply_mark(load_for_command(uow, case_id), actor), uow)


def wrap_with_secrecy_check(handler: Handler) -> Handler:
    """Wrap a handler so that it also marks the case as confidential where the new text requires that.

    This happens if a caller asks the hotline or a clerk for secrecy, or if the text accuses staff.
    """

    def handle(said: Any, uow: UnitOfWork) -> CaseReceipt:
        receipt = handler(said, uow)
        is_relayed = uow.principal.has(Role.HOTLINE, Role.CLERK) and not said.text.startswith(_ENDINGS)
        if not ((is_relayed and asks_for_secrecy(said.text)) or complaints.find_accusation(said.text)):
            return receipt
        marked = mark_for_caller(said.case_id, uow)
        return msgspec.structs.replace(receipt, version=marked.version, confidential=True)

    return handle


def name_accused(command: NameAccused, uow: UnitOfWork) -> CaseReceipt:
    """设定回避: say whom a complaint is about. Raises: UnknownDepartment."""
    if command.accused_department and find_unknown_departments(uow, [command.accused_department]):
        raise UnknownDepartment(department=command.accused_department)
    return save(
        complaints.name_accused(load_for_command(uow, command.case_id), command, uow.principal, now=uow.now),
        uow,
    )


COMMANDS = (command(NameAccused, name_accused, loads=(OF_CASE,)),)
