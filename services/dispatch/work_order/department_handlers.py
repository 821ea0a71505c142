"""Handlers for departments' commands, sent by officers over RPC or by software on the bus."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK, Principal
from contracts.dispatch.commands import (
    AskExtension,
    AskSuspension,
    CompleteOrder,
    CompletePart,
    HandInResult,
    HandInStatement,
    ReturnOrder,
    SignOrder,
)
from contracts.dispatch.views import OrderReceipt, ResultReceipt, StatementReceipt
from contracts.procedures import STAFF
from contracts.vocabulary import Role
from services.dispatch import metrics
from services.dispatch.deadline.clock import get_clock
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.responsibility.repository import Departments
from services.dispatch.work_order import absences, handling, requests, result
from services.dispatch.work_order.callers import authorize_step
from services.dispatch.work_order.corrections.taking_back import RETURNED, pass_to_supervisor
from services.dispatch.work_order.decision import StepOutcome
from services.dispatch.work_order.drafts import steps as drafts
from services.dispatch.work_order.drafts.approvers import ChosenApprovers
from services.dispatch.work_order.errors import ResultConflict, StatementConflict, UnknownOrder
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.persistence import StepInfo, load_for_step, save_outcome
from services.dispatch.work_order.repository import Cases, Orders, Results, Statements
from services.dispatch.work_order.result import NamedStatement
from services.dispatch.work_order.work_order import (
    WorkOrder,
    check_version,
    find_answering_party,
    find_own_party,
    find_readable_draft,
    get_working_unit,
    require_party,
)
from services.refusals import OwnAnswer


def sign_order(command: SignOrder, uow: UnitOfWork) -> OrderReceipt:
    """签收: sign for an order."""
    order, move = load_for_step(command, Step.SIGN, uow)
    outcome = handling.sign(order, by=move.by, now=uow.now, done_at=command.done_at)
    return save_outcome(outcome, uow, move)


def return_order(command: ReturnOrder, uow: UnitOfWork) -> OrderReceipt:
    """退回: return an order to the guidance centre.

    A property company's order goes to its supervising bureau instead.
    """
    order, move = load_for_step(command, Step.RETURN, uow)
    cases = uow.store(Cases)
    record = cases.get(order.case_id)
    if record is None:
        raise UnknownOrder
    outcome, remembered = handling.return_order(
        order,
        record,
        _load_named_statement(command.statement_id, command.statement_sha256, uow),
        suggested=command.suggested,
        suggested_is_known=is_department(command.suggested, uow),
        by=move.by,
        now=uow.now,
    )
    cases.put(record.case_id, remembered)
    if uow.store(Departments).find_supervisor(order.lead):
        outcome = replace(outcome, events=tuple(replace(each, passed_on=True) for each in outcome.events))
    save_outcome(outcome, uow, move)
    return pass_to_supervisor(outcome.order, RETURNED, uow).receipt()


def ask_extension(command: AskExtension, uow: UnitOfWork) -> OrderReceipt:
    """申请延期: request an extension."""
    order, move = load_for_step(command, Step.ASK_EXTENSION, uow)
    named = _load_named_statement(command.statement_id, command.statement_sha256, uow)
    outcome = requests.ask_extension(order, named, days=command.days, by=move.by, now=uow.now)
    return save_outcome(outcome, uow, move)


def ask_suspension(command: AskSuspension, uow: UnitOfWork) -> OrderReceipt:
    """申请挂起: request a suspension."""
    order, move = load_for_step(command, Step.ASK_SUSPENSION, uow)
    outcome = requests.ask_suspension(
        order,
        _load_named_statement(command.statement_id, command.statement_sha256, uow),
        reason=command.reason,
        review_on=command.review_on,
        planned=command.planned is True,
        planned_until=uow.store(Orders).find_plan_end(order.case_id) if command.planned else None,
        by=move.by,
        clock=get_clock(uow),
    )
    return save_outcome(outcome, uow, move)


def complete_part(command: CompletePart, uow: UnitOfWork) -> OrderReceipt:
    """协办办结: complete a co-handler's part."""
    order, move = load_for_step(command, Step.COMPLETE_PART, uow)
    if move.by.department != order.lead and (drafted := _draft_if_approval_needed(command, order, uow)):
        return drafted
    outcome = handling.complete_part(
        order,
        uow.store(Results).get(command.result_id),
        result_sha256=command.result_sha256,
        by=move.by,
        now=uow.now,
        done_at=command.done_at,
    )
    return save_outcome(outcome, uow, move)


def complete_order(command: CompleteOrder, uow: UnitOfWork) -> OrderReceipt:
    """办结反馈: complete an order with its result, unless that needs somebody's approval.

    A conclusion needs none, because intake has already recorded it.
    """
    found = uow.store(Orders).get(command.order_id)
    is_for_lead = found is not None and find_answering_party(uow.principal, found) == found.lead
    if found and is_for_lead and not command.concluded:
        drafted = _draft_if_approval_needed(command, found, uow)
        if drafted is not None:
            return drafted
    order, move = load_for_step(command, Step.COMPLETE, uow)
    check_lead_may_complete(order, uow, concluded=command.concluded is True)
    outcome = handling.complete(
        order,
        uow.store(Results).get(command.result_id),
        result_sha256=command.result_sha256,
        by=move.by,
        now=uow.now,
        done_at=command.done_at,
        concluded=command.concluded is True,
    )
    return save_outcome(add_workers(outcome, uow), uow, move)


def _draft_if_approval_needed(
    command: CompleteOrder | CompletePart, order: WorkOrder, uow: UnitOfWork
) -> OrderReceipt | None:
    """提交审核: save a completion as a draft if it needs approval; otherwise do nothing and return None."""
    is_software = uow.principal.account is None
    if is_software:
        return None
    _, department = _require_answering_party(order, uow.principal)
    approvers = uow.store(ChosenApprovers).list_present(get_working_unit(order, department))
    if not drafts.needs_approval(order, uow.principal, approvers):
        return None
    check_version(order, command.expected_version)
    by = authorize_step(uow.principal, Step.SUBMIT_DRAFT, order.state)._replace(department=department)
    is_own_staff = find_own_party(uow.principal, order) is not None
    # A caller who is not on the party's own staff writes for the community that the order was passed to.
    outcome = drafts.submit(
        order,
        uow.store(Results).get(command.result_id),
        result_sha256=command.result_sha256,
        community=order.passing.community if order.passing and not is_own_staff else None,
        approvers=approvers,
        by=by,
        now=uow.now,
    )
    return save_outcome(outcome, uow, StepInfo(Step.SUBMIT_DRAFT, by))


def _require_answering_party(order: WorkOrder | None, principal: Principal) -> tuple[WorkOrder, str]:
    """Return the order and the party for which the caller answers. Raises: Forbidden, UnknownOrder."""
    if order is not None and (party := find_answering_party(principal, order)):
        return order, party
    return require_party(order, principal)


def check_lead_may_complete(order: WorkOrder, uow: UnitOfWork, *, concluded: bool = False) -> None:
    """Refuse a completion by a lead that would be reviewing its own earlier answer.

    Also refuse it if somebody's absence means that the case needs a conclusion, unless the caller says that
    it is `concluded`.

    Raises: OwnAnswer, PersonAbsent.
    """
    if order.is_running and order.restriction.recuses(order.lead):
        raise OwnAnswer
    if order.is_running and not concluded:
        absences.check_plain_completion(order, uow)


def hand_in_result(command: HandInResult, uow: UnitOfWork) -> ResultReceipt:
    """Save a department's result and return its hash. Repeating the same result is harmless.

    A result without files keeps those of the draft that it replaces.
    """
    order, department = _require_answering_party(uow.store(Orders).get(command.order_id), uow.principal)
    results = uow.store(Results)
    draft = find_readable_draft(uow.principal, order)
    if draft and not command.evidence and (earlier := results.get(draft.result_id)):
        command = replace(command, evidence=earlier.evidence)
    new = result.hand_in(command, department=department, by=uow.principal.account, now=uow.now)
    existing = results.get(new.id)
    if existing is not None and (existing.sha256, existing.department) != (new.sha256, new.department):
        raise ResultConflict
    if existing is None:
        handling.check_takes_result(order, by=department)
        results.put(new.id, new)
        uow.after_commit(metrics.RESULTS.labels(department).inc)
    return ResultReceipt(result_id=new.id, order_id=order.id, sha256=new.sha256)


def hand_in_statement(command: HandInStatement, uow: UnitOfWork) -> StatementReceipt:
    """Save a lead's statement and return its hash. Repeating the same statement is harmless."""
    order, department = require_party(uow.store(Orders).get(command.order_id), uow.principal)
    statements = uow.store(Statements)
    new = result.hand_in_statement(command, department=department, by=uow.principal.account, now=uow.now)
    existing = statements.get(new.id)
    if existing is not None and (existing.sha256, existing.department) != (new.sha256, new.department):
        raise StatementConflict
    if existing is None:
        handling.check_takes_statement(order, by=department)
        statements.put(new.id, new)
    return StatementReceipt(statement_id=new.id, order_id=order.id, sha256=new.sha256)


def is_department(code: str | None, uow: UnitOfWork) -> bool:
    """Return whether a code names a department that is neither removed nor the sandbox."""
    if code is None or code == SANDBOX:
        return False
    # PostgreSQL takes no null character even to compare.
    found = None if "\0" in code else uow.store(Departments).get(code)
    return found is not None and not found.removed


def add_workers(completed: StepOutcome, uow: UnitOfWork) -> StepOutcome:
    """Add the accounts that worked on an order, and their roles, to its completion event.

    They are the caller, each party's assignee, and the authors of its result and drafts. Intake keeps them
    from checking their own result.
    """
    order = completed.order
    caller = uow.principal.account
    workers = {caller}
    roles = {each for each in STAFF if uow.principal.has(each)}
    for party in order.parties:
        result_id = order.result_id if party.department == order.lead else party.result_id
        found = uow.store(Results).get(result_id) if result_id else None
        result_author = found.handed_in_by if found else None
        draft_authors = party.draft.authors if party.draft else ()
        others = {party.assignee, result_author, *draft_authors} - {caller, None}
        workers |= others
        if others and (party.department == COMMUNITY_WORK or party.passing):
            # Dispatch does not know which posts they hold in their community, so it names both.
            roles |= {Role.CLERK, Role.GRID_WORKER}
    fields = {"workers": tuple(sorted(filter(None, workers))), "worker_roles": tuple(sorted(roles))}
    return replace(completed, events=tuple(replace(each, **fields) for each in completed.events))


def _load_named_statement(statement_id: UUID | None, sha256: str, uow: UnitOfWork) -> NamedStatement:
    """Return a command's reference to a statement, together with the stored statement, if any."""
    found = None if statement_id is None else uow.store(Statements).get(statement_id)
    return NamedStatement(statement_id, sha256, found)
