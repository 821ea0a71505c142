"""Command handlers for the steps that correct a mistake in a case."""

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands import corrections as commands
from contracts.intake.commands.cases import WithdrawCase
from contracts.intake.events import EndedSupport
from contracts.intake.views.cases import CaseReceipt
from services.intake.case.handlers import remits
from services.intake.case.hooks import EXTEND_CLASSIFICATION
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.steps import classification, merging, restoring, triage
from services.intake.case.steps.merging import SupportedCase
from services.intake.case.store.reads import find_case
from services.intake.case.store.repository import OF_CASE, CaseStore, MergedStore, SupporterStore
from services.intake.case.store.saving import is_followed, load_for_command, save
from services.intake.reference.repository import find_category, find_unknown_departments


def withdraw(command: WithdrawCase, uow: UnitOfWork) -> CaseReceipt:
    """撤回: cancel a case at its reporter's wish."""
    case = load_for_command(uow, command.case_id)
    followed = is_followed(uow, case.case_id)
    return save(triage.withdraw(case, command, uow.principal, followed=followed, now=uow.now), uow)


def correct_category(command: commands.CorrectCategory, uow: UnitOfWork) -> CaseReceipt:
    """更正类别: give a classified case another category or other departments."""
    case = load_for_command(uow, command.case_id)
    named = [each for each in (command.lead, *(command.co_handlers or ())) if each is not None]
    outcome = classification.correct_category(
        case,
        command,
        uow.principal,
        find_category(uow, command.category),
        unknown_departments=find_unknown_departments(uow, named),
        now=uow.now,
    )
    remits.check_named(outcome.case, command.lead, command.co_handlers or (), uow)
    return save_classification(outcome, uow)


def save_classification(outcome: Outcome, uow: UnitOfWork) -> CaseReceipt:
    """Save a dispatcher's choice of a category, with the steps that follow from it."""
    for extend in EXTEND_CLASSIFICATION.collect():
        outcome = extend(outcome, uow)
    return save(outcome, uow)


def unmerge(command: commands.UnmergeCase, uow: UnitOfWork) -> CaseReceipt:
    """撤销并案: take a case out of its main case."""
    case = load_for_command(uow, command.case_id)
    number, ended = leave_master(case, uow)
    outcome = restoring.unmerge(case, command, uow.principal, master_number=number, ended=ended, now=uow.now)
    return save(outcome, uow)


def leave_master(case: Case, uow: UnitOfWork) -> tuple[str, tuple[EndedSupport, ...]]:
    """Remove a merged case's supporters from its main case, and from each main case further up the chain.

    Returns the number of the main case, and the supports that have ended.
    """
    if case.master_id is None:
        return "", ()
    # An incident's main case has no supporters, and is not locked for its thousands of reports.
    if case.current_incident and (main := find_case(uow.connection, case.master_id)):
        return main.number, ()
    master = load_for_command(uow, case.master_id)
    merged = uow.store(MergedStore)
    merged.put(
        master.case_id, tuple(each for each in merged.get(master.case_id) or () if each != case.case_id)
    )
    above = master
    ended = _recount_supporters(master, uow)
    while above.master_id is not None and above.current_incident is None:
        above = load_for_command(uow, above.master_id)
        ended += _recount_supporters(above, uow)
    return master.number, ended


def _recount_supporters(master: Case, uow: UnitOfWork) -> tuple[EndedSupport, ...]:
    """Save the remaining supporters of a main case, and return the supporters who were removed."""
    supporters = uow.store(SupporterStore)
    ids = uow.store(MergedStore).get(master.case_id) or ()
    uow.store(CaseStore).prefetch(ids)
    supporters.prefetch(ids)
    before = supporters.get(master.case_id) or ()
    merged = [SupportedCase(load_for_command(uow, each), supporters.get(each) or ()) for each in ids]
    after = merging.list_remaining_supporters(SupportedCase(master, before), merged, now=uow.now)
    supporters.put(master.case_id, after)
    gone = {each.account_id for each in before} - {each.account_id for each in after}
    return tuple(EndedSupport(case_id=master.case_id, account_id=each) for each in sorted(gone))


COMMANDS = (
    command(WithdrawCase, withdraw, loads=(OF_CASE,)),
    command(commands.CorrectCategory, correct_category, loads=(OF_CASE,)),
    command(commands.UnmergeCase, unmerge, loads=(OF_CASE,)),
)
