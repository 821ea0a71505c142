"""Handlers for dangers to life: the answers of dispatchers and reporters, and the list of open dangers."""

from contextlib import suppress
from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger, StateDanger
from contracts.intake.queries import ListDangers
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.danger import DangerStatus, OpenDanger, OpenDangers
from contracts.vocabulary import Role
from services.intake.case.access.authority import is_staff_for
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import is_category_of
from services.intake.case.model.expressions import DANGER_RANK, IS_UNANSWERED_DANGER
from services.intake.case.model.states import UNRESOLVED
from services.intake.case.steps import alarms, window_code
from services.intake.case.store.repository import OF_CASE, CaseStore
from services.intake.case.store.saving import load_for_command, save
from services.intake.danger import steps as danger_steps
from services.intake.danger.rescue_plan import plan_rescue
from services.intake.danger.rescues import merge_back, recognise_danger, send_rescuer
from services.intake.recognition.recogniser import Recogniser
from services.intake.recognition.repository import get_recogniser, load_recogniser
from services.intake.reference.repository import CategoryStore, find_category
from services.intake.reference.values import Category

_MAX_LISTED = 100
c = tables.cases.c
_UNANSWERED = (
    CaseStore.select()
    .where(IS_UNANSWERED_DANGER)
    .order_by(c.beyond_limit, DANGER_RANK, c.danger_due_at.nulls_last(), c.reported_at.desc(), c.case_id)
    .limit(_MAX_LISTED)
)


def confirm(confirmation: ConfirmDanger, uow: UnitOfWork) -> CaseReceipt:
    """确认危险: confirm a danger and send a rescuer."""
    case = load_for_command(uow, confirmation.case_id)
    return save(send_rescuer(danger_steps.confirm(case, confirmation, uow.principal, now=uow.now), uow), uow)


def dismiss(dismissal: DismissDanger, uow: UnitOfWork) -> CaseReceipt:
    """排除危险: dismiss a danger, in both the repair and its rescue."""
    case = load_for_command(uow, dismissal.case_id)
    receipt = _dismiss(case, dismissal, uow)
    if other_id := case.danger.rescue_id or case.danger.rescue_of:
        other = load_for_command(uow, other_id)
        if (
            other.danger.is_active
            and other.state in UNRESOLVED
            and case.case_id in {other.danger.rescue_id, other.danger.rescue_of}
        ):
            # A complaint about the dispatchers and its rescue are in different hands.
            with suppress(Forbidden, NotFound):
                _dismiss(other, replace(dismissal, expected_version=None), uow)
    return receipt


def state_danger(statement: StateDanger, uow: UnitOfWork) -> CaseReceipt:
    """答复有无危险: record the reporter's yes or no."""
    window_code.check_statement(statement, uow.principal)
    outcome = danger_steps.state_danger(
        load_for_command(uow, statement.case_id), statement, uow.principal, now=uow.now
    )
    save(outcome, uow)
    return outcome.case.receipt_with_danger()


def list_dangers(database: Database, principal: Principal, _query: ListDangers) -> OpenDangers:
    """Return the dangers that no dispatcher has answered. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        found = CaseStore.fetch(connection, _UNANSWERED)
        cases = [each for each in found if is_staff_for(principal, each.access_scope)]
        if not cases:
            return OpenDangers(items=())
        today = to_local_day(cell_now(connection))
        recogniser = load_recogniser(connection, today)
        in_force = {
            each.code: each for each in CategoryStore.read(connection, "", {}) if each.in_force(today)
        }
        rescues = CaseStore.find(
            connection, [each.danger.rescue_id for each in cases if each.danger.rescue_id]
        )
    return OpenDangers(items=tuple(_build_danger_view(case, recogniser, in_force, rescues) for case in cases))


def _dismiss(case: Case, dismissal: DismissDanger, uow: UnitOfWork) -> CaseReceipt:
    named = find_category(uow, case.classification.category)
    is_only_rescue = get_recogniser(uow).is_only_rescue(case.classification.category)
    if not is_category_of(case, named):
        named = None
    outcome = danger_steps.dismiss(
        case, dismissal, uow.principal, named, is_only_rescue=is_only_rescue, now=uow.now
    )
    receipt = save(outcome, uow)
    return merge_back(outcome.case, uow) or receipt


def _build_danger_view(
    case: Case, recogniser: Recogniser, categories: dict[str, Category], rescues: dict[UUID, Case]
) -> OpenDanger:
    assert case.danger.status is not None, "only cases with a danger are listed"
    found = recognise_danger(case, recogniser)
    rescue = rescues[case.danger.rescue_id] if case.danger.rescue_id else case
    plan = plan_rescue(rescue, found, recogniser, categories.get)
    destination = plan.rescuer or plan.named
    spoken = case.machine_words if case.current_alarm.transcribed else ()
    is_only_transcribed = (
        bool(spoken) and case.danger.status is DangerStatus.SUSPECTED and not case.danger.due_at
    )
    return OpenDanger(
        case_id=case.case_id,
        number=case.number,
        version=case.version,
        state=case.state,
        status=case.danger.status,
        text="\n".join(filter(None, (case.report.text, *case.report.later_words, *spoken))),
        address=case.place.address,
        withheld=rescue.confidential and rescue.redaction is None,
        community=case.place.community,
        grid=case.place.grid,
        unconfirmed_place=case.place.mention.code if case.place.mention else UNSET,
        lacks_directions=case.lacks_directions or UNSET,
        reported_at=case.report.reported_at,
        confirms_at=case.danger.due_at,
        rule=None if found is None else found.rule,
        words=None if found is None else found.words,
        lead=destination.department if destination and alarms.can_be_dispatched(rescue) else rescue.work.lead,
        moves_to=plan.rescuer.department if plan.rescuer and rescue.work.lead else None,
        beyond_limit=case.danger.beyond_limit,
        anonymous=case.report.anonymous,
        certain=case.certain,
        denied=case.danger_denied,
        rescue_id=case.danger.rescue_id,
        transcribed=is_only_transcribed or UNSET,
    )


COMMANDS = (
    command(ConfirmDanger, confirm, loads=(OF_CASE,)),
    command(DismissDanger, dismiss, loads=(OF_CASE,)),
    command(StateDanger, state_danger, loads=(OF_CASE,)),
)
QUERIES = (answer(ListDangers, list_dangers),)
