"""删除敏感信息: one member of staff proposes an erasure, and a second one, at the centre, confirms it."""

from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.masking import find_numbers
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.intake.commands.erasure import (
    CAUSES,
    MAX_PASSAGE_LENGTH,
    MIN_PASSAGE_LENGTH,
    DecideErasure,
    ProposeErasure,
)
from contracts.intake.erasure import Wording
from contracts.intake.erasure_queries import ListErasures, ListProposedErasures
from contracts.intake.views.erasure import (
    ErasureCause,
    ErasureFacts,
    ErasureReceipt,
    Erasures,
    ErasureState,
    ErasureView,
)
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import find_disclosure, may_read
from services.intake.case.model.case import Case
from services.intake.case.model.validation import clean_text
from services.intake.case.store import reads
from services.intake.case.store.saving import load_for_command
from services.intake.erasure.queue import Erasure, ErasureStore, find_copies, queue

# No community staff may confirm; otherwise two colleagues could black out what residents say about them.
CONFIRM = (Role.DISPATCHER, Role.INSPECTOR)
_PROPOSE = (*CONFIRM, Role.CLERK, Role.COMMITTEE, Role.HOTLINE, Role.ARCHIVIST)
_OF_CASE = "WHERE case_id = %(case_id)s AND cause <> 'file_removed' ORDER BY at, erasure_id"
_PROPOSED = "WHERE state = 'proposed' ORDER BY at, erasure_id LIMIT 200"


def propose(command: ProposeErasure, uow: UnitOfWork) -> ErasureReceipt:
    """Record a proposed erasure. Raises: NotFound, Forbidden, Invalid.

    This does not check that the passage occurs in the case, because a refusal would reveal the content of an
    address that the caller may not read.
    """
    case = load_for_command(uow, command.case_id)
    principal = uow.principal
    _authorize(principal, case)
    if command.cause not in CAUSES:
        raise Invalid("not one of the choices", field="cause")
    erasure = Erasure(
        erasure_id=command.erasure_id,
        case_id=case.case_id,
        cause=ErasureCause(command.cause),
        at=uow.now,
        proposed_by=require_account_id(principal),
        media_id=command.media,
        state=ErasureState.PROPOSED,
        wording=_parse_wording(command, case),
        copies=tuple(
            each.case_id for each in find_copies(uow.connection, case) if _can_read(principal, each)
        ),
    )
    uow.store(ErasureStore).put(erasure.erasure_id, erasure)
    return ErasureReceipt(erasure_id=erasure.erasure_id, state=erasure.state)


def _parse_wording(command: ProposeErasure, case: Case) -> Wording | None:
    """Return the wording to black out, or None if the proposal is for a file. Raises: Invalid."""
    passage = clean_text(command.passage, "passage")
    if command.media is None and MIN_PASSAGE_LENGTH <= len(passage) <= MAX_PASSAGE_LENGTH:
        return Wording(passages=(passage,), numbers=tuple(find_numbers(passage)))
    if not passage and any(each.media_id == command.media for each in case.documents):
        return None
    raise Invalid("copy 2 to 200 characters of the case, or choose one of its files", field="passage")


def decide(command: DecideErasure, uow: UnitOfWork) -> ErasureReceipt:
    """Queue a proposed erasure, or decline it. Raises: NotFound, Forbidden, Conflict."""
    erasure = uow.store(ErasureStore).get(command.erasure_id)
    principal = uow.principal
    if erasure is None:
        raise NotFound
    case = load_for_command(uow, erasure.case_id)
    _authorize(principal, case)
    if erasure.state is not ErasureState.PROPOSED:
        raise Conflict("this has been done already; reload the page")
    view = _build_view(erasure, case, principal)
    if not (view.may_confirm if command.agreed else view.may_decline):
        raise Forbidden("a dispatcher or an inspector who has not proposed it must decide")
    decided = replace(
        erasure, state=ErasureState.QUEUED, decided_by=require_account_id(principal), at=uow.now
    )
    if command.agreed:
        copies = reads.find_cases(uow.connection, erasure.copies).values()
        queue(decided, (each for each in copies if _can_read(principal, each)), uow)
    else:
        decided = replace(decided, state=ErasureState.DECLINED, wording=None)
        uow.store(ErasureStore).put(decided.erasure_id, decided)
    return ErasureReceipt(erasure_id=decided.erasure_id, state=decided.state)


def list_case_erasures(database: Database, principal: Principal, query: ListErasures) -> Erasures:
    """Return the erasures of a case; removed files are in its timeline. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        found = ErasureStore.read(connection, _OF_CASE, {"case_id": query.case_id})
    if case is None or find_disclosure(principal, case) is None:
        raise NotFound
    if not (may_read(principal, case) and principal.has(*_PROPOSE)):
        return Erasures(items=())
    return Erasures(items=tuple(_build_view(each, case, principal) for each in found), may_propose=True)


def list_proposed_erasures(
    database: Database, principal: Principal, _query: ListProposedErasures
) -> Erasures:
    """Return the proposals that the caller may confirm."""
    with database.reading() as connection:
        found = list_to_confirm(connection, principal)
    return Erasures(items=tuple(_build_view(erasure, case, principal) for erasure, case in found))


def list_to_confirm(connection: Connection, principal: Principal) -> list[tuple[Erasure, Case]]:
    """Return the proposals that the caller may confirm, each with its case."""
    found = ErasureStore.read(connection, _PROPOSED, {})
    cases = reads.find_cases(connection, (each.case_id for each in found))
    readable = ((each, cases[each.case_id]) for each in found if _can_read(principal, cases[each.case_id]))
    return [each for each in readable if _build_view(*each, principal).may_confirm]


def _can_read(principal: Principal, case: Case) -> bool:
    return find_disclosure(principal, case) is not None and may_read(principal, case)


def _authorize(principal: Principal, case: Case) -> None:
    if find_disclosure(principal, case) is None:
        raise NotFound
    if not (may_read(principal, case) and principal.has(*_PROPOSE)):
        raise Forbidden("only staff who may read the report can black out in it; ask the district centre")


def _build_view(erasure: Erasure, case: Case, principal: Principal) -> ErasureView:
    is_own = erasure.proposed_by == principal.account
    may_decline = erasure.state is ErasureState.PROPOSED and (is_own or principal.has(*CONFIRM))
    return ErasureView(
        **{name: getattr(erasure, name) for name in ErasureFacts.__struct_fields__},
        number=case.number,
        state=erasure.state,
        passage=erasure.wording.passages[0] if may_decline and erasure.wording else None,
        may_confirm=may_decline and not is_own,
        may_decline=may_decline,
    )


COMMANDS = (command(ProposeErasure, propose), command(DecideErasure, decide))
QUERIES = (answer(ListErasures, list_case_erasures), answer(ListProposedErasures, list_proposed_erasures))
