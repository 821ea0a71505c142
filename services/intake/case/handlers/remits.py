"""Reassigns a case when a change means that its property company or street office may no longer lead it."""

from collections.abc import Iterable

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Invalid
from contracts.intake.views.cases import CaseReceipt
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By, State
from services.intake.case.steps import confidentiality
from services.intake.case.steps.classification import correct_by_rule
from services.intake.case.steps.local_leads import choose_lead, covers, is_blamed, may_lead
from services.intake.case.store.repository import MergedStore
from services.intake.case.store.saving import find_own_category, load_for_command, save
from services.intake.reference.repository import find_category, find_local_lead
from services.intake.reference.values import Category

_WITH_A_LEAD = (State.CLASSIFIED, State.IN_PROGRESS, State.SUSPENDED)


def find_category_for(case: Case, code: str, uow: UnitOfWork) -> Category | None:
    """Return a category that is in force, without the local leads that the case's merged reports blame.

    A local lead is a property company or a street office.
    """
    category = find_category(uow, code)
    if category is None or not category.local_leads:
        return category
    words = _list_merged_texts(case, uow)
    return replace(
        category, local_leads=tuple(each for each in category.local_leads if not is_blamed(each, words))
    )


def check_named(case: Case, lead: str | None, co_handlers: Iterable[str], uow: UnitOfWork) -> None:
    """Check the departments that a dispatcher has named for a case in its new category. Raises: Invalid."""
    local = find_local_lead(uow, lead)
    category = find_category(uow, case.classification.category)
    is_unfit = (
        local
        and category
        and (not may_lead(local, case, category) or is_blamed(local, _list_merged_texts(case, uow)))
    )
    if case.state in UNRESOLVED and (is_unfit or any(find_local_lead(uow, each) for each in co_handlers)):
        raise Invalid(
            "a local body leads only ordinary cases of its places and categories; correct them "
            "or choose a bureau",
            field="lead" if is_unfit else "co_handlers",
        )


def reassign_if_blamed(receipt: CaseReceipt, text: str, uow: UnitOfWork) -> CaseReceipt:
    """Reassign a saved case if `text` blames the property company or street office that leads it.

    If the work cannot be reassigned, the case becomes confidential. Returns the receipt of the last step.
    """
    case = load_for_command(uow, receipt.case_id)
    while case.master_id is not None and case.current_incident is None:
        case = load_for_command(uow, case.master_id)
    local = None if case.current_incident else find_local_lead(uow, case.work.lead)
    if local is None or not is_blamed(local, [text]):
        return receipt
    if not _reassign(case, uow, to=local.remit.supervisor):
        save(confidentiality.apply_mark(case, Actor(By.RULE, uow.now)), uow)
    return _get_latest_receipt(receipt, uow)


def reassign_if_moved(receipt: CaseReceipt, uow: UnitOfWork) -> CaseReceipt:
    """Reassign a saved case if it has moved out of the area of its property company or street office.

    Returns the receipt of the last step.
    """
    case = load_for_command(uow, receipt.case_id)
    if (local := find_local_lead(uow, case.work.lead)) is None or covers(local, case):
        return receipt
    _reassign(case, uow)
    return _get_latest_receipt(receipt, uow)


def _reassign(case: Case, uow: UnitOfWork, *, to: str | None = None) -> bool:
    """Give open work to another lead, and return whether that was possible.

    The default is the lead for the case's place.
    """
    category = find_own_category(uow, case)
    if category is None or case.state not in _WITH_A_LEAD:
        return False
    lead = to or choose_lead(case, category)
    outcome = correct_by_rule(case, category, lead=lead, now=uow.now)
    # The body must not read on until dispatch has replaced the order.
    save(outcome._replace(case=outcome.case.with_changes(lead=lead)), uow)
    return True


def is_local(code: str, uow: UnitOfWork) -> bool:
    """Return whether a department is a property company or a street office."""
    return find_local_lead(uow, code) is not None


def _list_merged_texts(case: Case, uow: UnitOfWork) -> list[str]:
    merged = (load_for_command(uow, each) for each in uow.store(MergedStore).get(case.case_id) or ())
    return [text for each in merged for text in (each.report.text, *each.report.later_words)]


def _get_latest_receipt(receipt: CaseReceipt, uow: UnitOfWork) -> CaseReceipt:
    saved = load_for_command(uow, receipt.case_id).receipt()
    return replace(receipt, version=saved.version, confidential=saved.confidential)
