"""Dangers to life: the dispatcher's commands, the timeout that confirms them, and the open list."""

from collections.abc import Callable
from operator import attrgetter

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import local_day
from chassis.principal import Principal, the_system
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.envelope import uuid7
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.queries import ListDangers
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.danger import OpenDanger, OpenDangers
from contracts.vocabulary import Role
from services.intake.case.case import Case
from services.intake.case.lifecycle import UNRESOLVED
from services.intake.case.persistence import load_for_command, save
from services.intake.case.repository import CaseStore
from services.intake.case.steps import danger
from services.intake.case.steps.danger import DangerCategories
from services.intake.danger.recogniser import Recogniser, Recognition
from services.intake.danger.repository import current_recogniser, recogniser_of
from services.intake.reference.repository import CategoryStore, category_of
from services.intake.reference.values import Category

_BATCH = _MOST_LISTED = 100
_OVERDUE = "WHERE danger_due_at < %(now)s ORDER BY danger_due_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED"
# The first line is the condition of the index `cases_danger_unanswered`.
_UNANSWERED = """
WHERE danger_status IN ('suspected', 'alerted') AND closed_at IS NULL AND aside_at IS NULL
AND state = ANY(%(states)s)
ORDER BY beyond_limit, danger_due_at NULLS LAST, reported_at DESC, case_id LIMIT %(limit)s
"""


def confirm(confirmation: ConfirmDanger, uow: UnitOfWork) -> CaseReceipt:
    """确认危险: confirm a danger and dispatch the case."""
    case = load_for_command(uow, confirmation.case_id)
    to = _load_candidate_categories(uow, case)
    return save(danger.confirm(case, confirmation, uow.principal, to, now=uow.now), uow)


def dismiss(dismissal: DismissDanger, uow: UnitOfWork) -> CaseReceipt:
    """排除危险: dismiss a danger."""
    case = load_for_command(uow, dismissal.case_id)
    named = category_of(uow, case.category if case.before_danger is None else case.before_danger.category)
    return save(danger.dismiss(case, dismissal, uow.principal, named, now=uow.now), uow)


def confirm_all_overdue(database: Database) -> None:
    """Confirm the dangers that no dispatcher has answered in time, in batches."""
    while _confirm_overdue_batch(database) == _BATCH:
        pass


def list_dangers(database: Database, principal: Principal, _query: ListDangers) -> OpenDangers:
    """Return the dangers that no dispatcher has answered. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        params = {"states": [each.value for each in UNRESOLVED], "limit": _MOST_LISTED}
        cases = CaseStore.read(connection, _UNANSWERED, params)
        if not cases:
            return OpenDangers(items=())
        recogniser, today = current_recogniser(connection), local_day(cell_now(connection))
        in_force = {
            each.code: each for each in CategoryStore.read(connection, "", {}) if each.in_force(today)
        }
    return OpenDangers(items=tuple(_danger_view(case, recogniser, in_force) for case in cases))


def _confirm_overdue_batch(database: Database) -> int:
    """Confirm one batch of dangers that no dispatcher answered in time; return how many."""
    with database.writing(Context(principal=the_system(), correlation_id=str(uuid7()))) as uow:
        overdue = uow.store(CaseStore).lock_where(_OVERDUE, {"now": uow.now, "limit": _BATCH})
        for case in overdue:
            save(danger.time_out(case, _load_candidate_categories(uow, case), now=uow.now), uow)
        return len(overdue)


def _load_candidate_categories(uow: UnitOfWork, case: Case) -> DangerCategories:
    """Load the categories under which a confirmed danger could be dispatched."""
    recogniser = recogniser_of(uow)
    return _candidate_categories(
        case, _recognise_danger(case, recogniser), recogniser, lambda code: category_of(uow, code)
    )


def _recognise_danger(case: Case, recogniser: Recogniser) -> Recognition | None:
    return recogniser.recognise(case.text, case.address, *_later_words(case))


def _later_words(case: Case) -> tuple[str, ...]:
    return (case.answer or "", *(each.text for each in case.additions))


def _candidate_categories(
    case: Case, found: Recognition | None, recogniser: Recogniser, category: Callable[[str], Category | None]
) -> DangerCategories:
    """Look up the matching rule's category, the case's own category and the fallback."""
    codes = (found and found.category, case.category, recogniser.other_category)
    return DangerCategories(*(category(code) if code else None for code in codes))


def _danger_view(case: Case, recogniser: Recogniser, categories: dict[str, Category]) -> OpenDanger:
    assert case.danger_status is not None, "only cases with a danger are listed"
    found = _recognise_danger(case, recogniser)
    candidates = _candidate_categories(case, found, recogniser, categories.get)
    destination, elsewhere = candidates.first, danger.reroute_to(case, candidates)
    return OpenDanger(
        case_id=case.case_id,
        number=case.number,
        version=case.version,
        state=case.state,
        status=case.danger_status,
        text="\n".join(filter(None, (case.text, *_later_words(case)))),
        address=case.address,
        withheld=case.confidential and case.redaction is None,
        community=case.community,
        grid=case.grid,
        reported_at=case.reported_at,
        confirms_at=case.danger_due_at,
        rule=None if found is None else found.rule,
        words=None if found is None else found.words,
        lead=destination.department if destination and danger.can_be_dispatched(case) else case.lead,
        moves_to=None if elsewhere is None else elsewhere.department,
        beyond_limit=case.beyond_limit,
        anonymous=case.anonymous,
    )


_OF_CASE = ((CaseStore, attrgetter("case_id")),)
COMMANDS = (command(ConfirmDanger, confirm, loads=_OF_CASE), command(DismissDanger, dismiss, loads=_OF_CASE))
QUERIES = (answer(ListDangers, list_dangers),)
