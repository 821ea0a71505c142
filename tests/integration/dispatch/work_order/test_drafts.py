"""A street passes an order down, and an answer waits as a draft until its unit has approved it."""

from datetime import timedelta
from typing import Any
from uuid import UUID, uuid4

import msgspec
import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from contracts.dispatch import commands, drafts
from contracts.dispatch.queries import EraseInOrders, FindFilesInOrders, GetOrder, ListOrders
from contracts.dispatch.views import OrderView
from contracts.intake.erasure import Wording
from contracts.intake.events import CaseConfidentialityChanged
from contracts.procedures import CaseAudience, Procedure, Restriction
from contracts.registry.events import AccountOpened, DepartmentDefined
from contracts.registry.remits import Remit, RemitKind
from contracts.todo_queries import ListDispatchTodos
from contracts.todos import Todo
from contracts.vocabulary import Role, Urgency
from services.dispatch import erasure
from services.dispatch.service import EVENTS
from services.dispatch.work_order import queries
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.timer_handlers import run_all_due
from services.todos import list_todos
from tests.integration.dispatch.district import (
    DISPATCHER,
    ORDER,
    ask,
    complete,
    define,
    hear,
    let_pass,
    sign,
    state,
    state_of,
)
from tests.support.messages import an_event, data_of, rows, sent
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    LEAD,
    TEXT,
    a_piece,
    an_id,
    classified,
    officer,
    reworked,
    somebody,
)

STREET, VILLAGE = officer(), somebody("clerk", "clerk", community="c02")
NEIGHBOUR = somebody("neighbour", "committee", community="c03")
HEAD = somebody("head", "department", department=LEAD)
REPORTER = somebody("resident", "resident")


def open_street(database: Database, **case: Any) -> None:
    remit = Remit(kind=RemitKind.STREET, supervisor="ZJJ", places=("s01",), categories=())
    define(database, DepartmentDefined(code=LEAD, name_zh="青石镇", name_en="Qingshi", remit=remit))
    hear(database, classified(**case))


def do(database: Database, kind: Any, who: Principal, **fields: Any) -> str | None:
    """Send a command on the order, and return the code of its refusal."""
    return ask(database, kind(command_id=uuid4(), order_id=ORDER, **fields), who).get("code")


def pass_to(database: Database, community: str | None) -> str | None:
    return do(database, drafts.PassDownOrder, STREET, community=community, text="请先除冰")


def answer(database: Database, who: Principal, step: Any = commands.CompleteOrder, **changes: Any) -> UUID:
    contact = commands.ContactRecord(at=let_pass(database, timedelta()), channel="phone")
    given = {"result_id": uuid4(), "text": TEXT, "contact": contact, "evidence": (a_piece(),)} | changes
    receipt = ask(database, commands.HandInResult(command_id=uuid4(), order_id=ORDER, **given), who)
    result_id = UUID(receipt["result_id"])
    assert do(database, step, who, result_id=result_id, result_sha256=receipt["sha256"]) is None
    return result_id


def view(database: Database, who: Principal) -> OrderView:
    return queries.get_order(database, who, GetOrder(order_id=ORDER))


def todos(database: Database, who: Principal) -> list[Todo]:
    return list(
        list_todos(database, who, ListDispatchTodos(kinds=(), after=None, limit=9, with_keys=False)).items
    )


def kinds(database: Database, who: Principal) -> list[str]:
    return [each.kind for each in todos(database, who)]


def employ(database: Database, who: Principal, department: str | None, sequence: int = 1) -> None:
    roles = (Role.DEPARTMENT,) if department else ()
    event = AccountOpened(account_id=UUID(who.subject), roles=roles, department=department)
    EVENTS.process(database, [an_event(event, subject=who.subject, sequence=sequence, source="registry")])


def choose_approvers(database: Database, by: Principal, *approvers: Principal) -> str | None:
    accounts = tuple(UUID(each.subject) for each in approvers)
    return ask(database, drafts.SetApprovers(command_id=uuid4(), accounts=accounts), by).get("code")


def review_by_head(database: Database, **case: Any) -> None:
    employ(database, HEAD, LEAD)
    choose_approvers(database, HEAD, HEAD)
    hear(database, classified(**case))
    sign(database)


def test_passing_down_signs_and_gives_the_village_an_earlier_time(database: Database) -> None:
    open_street(database)
    due_at = view(database, STREET).due_at
    assert pass_to(database, "c02") is None
    [own], [passed] = todos(database, STREET), todos(database, VILLAGE)
    assert (own.state, own.due_at, own.passed_to) == ("signed", due_at, "c02")
    assert due_at and passed.due_at and passed.due_at <= due_at - timedelta(hours=15)  # noqa: PT018
    assert view(database, VILLAGE).due_at == passed.due_at
    assert [each.step for each in view(database, VILLAGE).actions] == ["complete"]
    assert [each.order_id for each in queries.list_orders(database, VILLAGE, ListOrders()).items] == [ORDER]
    assert do(database, drafts.PassDownOrder, VILLAGE, community="c03") == "unknown_order"
    assert todos(database, NEIGHBOUR) == []


def test_a_villages_answer_is_hidden_until_the_street_approves_it(database: Database) -> None:
    open_street(database)
    pass_to(database, "c02")
    first = answer(database, VILLAGE)
    assert (state_of(database), kinds(database, STREET), kinds(database, VILLAGE)) == (
        "signed",
        ["review"],
        [],
    )
    assert do(database, drafts.ApproveDraft, VILLAGE, result_id=first) == "unknown_order"
    assert do(database, drafts.SendDraftBack, STREET, result_id=first, reason="请写清数量") is None
    assert [each.rework for each in todos(database, VILLAGE)] == [True]
    second = answer(database, VILLAGE, evidence=())
    for outsider in (DISPATCHER, REPORTER, somebody("local", "clerk", community="c01")):
        assert not any(words in str(view(database, outsider)) for words in (TEXT, "数量", "除冰"))
    assert do(database, drafts.ApproveDraft, STREET, result_id=first) == "conflict"
    assert do(database, drafts.ApproveDraft, STREET, result_id=second, text="已清理三十米。") is None
    assert (view(database, REPORTER).result_text, view(database, REPORTER).evidence) == (
        "已清理三十米。",
        (a_piece(),),
    )
    completed = data_of(sent(database)[-1])
    assert (completed["passed_to"], completed["handler_id"]) == ("c02", VILLAGE.subject)
    assert set(completed["workers"]) == {VILLAGE.subject, STREET.subject}
    assert "clerk" in completed["worker_roles"]


def test_whoever_wrote_a_draft_that_a_colleague_rewrote_has_worked_on_the_order(database: Database) -> None:
    open_street(database)
    pass_to(database, "c02")
    colleague = somebody("colleague", "clerk", community="c02")
    first = answer(database, VILLAGE)
    assert do(database, drafts.SendDraftBack, STREET, result_id=first, reason="请写清数量") is None
    assert (
        do(database, drafts.ApproveDraft, STREET, result_id=answer(database, colleague, evidence=())) is None
    )
    assert set(data_of(sent(database)[-1])["workers"]) == {VILLAGE.subject, colleague.subject, STREET.subject}


@pytest.mark.parametrize("heir", ["c03", None])
def test_a_village_loses_an_order_that_is_taken_back_or_passed_on(
    database: Database, heir: str | None
) -> None:
    open_street(database)
    pass_to(database, "c02")
    answer(database, VILLAGE)
    assert pass_to(database, heir) is None
    assert (kinds(database, STREET), kinds(database, VILLAGE)) == (["order"], [])
    assert len(todos(database, NEIGHBOUR)) == (heir is not None)
    with pytest.raises(UnknownOrder):
        view(database, VILLAGE)


def test_the_heir_of_a_dissolved_village_has_its_order(database: Database) -> None:
    open_street(database)
    pass_to(database, "c02")
    assert kinds(database, somebody("heir", "clerk", community="c09", inherited="c02")) == ["order"]


@pytest.mark.parametrize(
    "case",
    [
        {"restriction": Restriction(procedure=Procedure.PETITION)},
        {"restriction": Restriction(audience=CaseAudience.HIDDEN)},
        {"danger": True},
    ],
)
def test_a_private_matter_or_a_danger_is_not_passed_down(database: Database, case: dict[str, Any]) -> None:
    open_street(database, **case)
    assert (pass_to(database, "c02"), state_of(database)) == ("conflict", "offered")


def test_a_village_loses_a_case_that_turns_private(database: Database) -> None:
    open_street(database)
    pass_to(database, "c02")
    private = classified(restriction=Restriction(audience=CaseAudience.CENTRE))
    hear(database, msgspec.convert(msgspec.to_builtins(private), CaseConfidentialityChanged))
    assert (todos(database, VILLAGE), [each.passed_to for each in todos(database, STREET)]) == ([], [None])
    with pytest.raises(UnknownOrder):
        view(database, VILLAGE)


def test_only_a_street_passes_an_order_down(database: Database) -> None:
    hear(database, classified())
    assert pass_to(database, "c02") == "forbidden"


def test_an_overdue_order_stays_with_the_street_and_a_returned_one_goes_to_the_centre(
    database: Database,
) -> None:
    open_street(database)
    now = let_pass(database, timedelta(days=20))
    run_all_due(database)
    pass_to(database, "c02")
    assert kinds(database, DISPATCHER) == ["overdue"]
    assert [each.due_at and each.due_at > now for each in todos(database, VILLAGE)] == [True]
    assert do(database, commands.ReturnOrder, STREET, **state(database)) is None
    assert rows(database, "SELECT waits FROM work_order") == [("redirect",)]


def test_a_draft_is_blacked_out_and_its_files_are_found(database: Database) -> None:
    open_street(database)
    pass_to(database, "c02")
    result_id = answer(database, VILLAGE, text="王五已除冰")
    do(database, drafts.SendDraftBack, STREET, result_id=result_id, reason="王五是谁")
    query = EraseInOrders(case_id=an_id("case"), wording=Wording(passages=("王五", "除冰")), marks=())
    erasure.erase_in_orders(database, Context.for_system(), query)
    assert not any(words in str(view(database, VILLAGE)) for words in ("王五", "除冰"))
    files = FindFilesInOrders(media_ids=(a_piece().media_id,))
    assert erasure.find_files_in_orders(database, Context.for_system(), files).results


def test_a_members_completion_waits_for_an_approver(database: Database) -> None:
    review_by_head(database)
    result_id = answer(database, officer())
    assert (state_of(database), kinds(database, HEAD), kinds(database, officer())) == (
        "signed",
        ["review"],
        [],
    )
    assert do(database, drafts.ApproveDraft, officer(), result_id=result_id) == "forbidden"
    assert choose_approvers(database, officer()) == "forbidden"
    assert do(database, drafts.ApproveDraft, HEAD, result_id=result_id) is None
    hear(database, reworked())
    assert (state_of(database), [each.rework for each in todos(database, HEAD)]) == ("completed", [True])


def test_a_co_handler_reviews_its_own_part(database: Database) -> None:
    review_by_head(database, lead=CO_HANDLER, co_handlers=(LEAD,))
    sign(database, department=CO_HANDLER)
    result_id = answer(database, officer(), commands.CompletePart)
    assert TEXT not in str(view(database, officer(CO_HANDLER)))
    assert do(database, drafts.ApproveDraft, HEAD, result_id=result_id) is None
    assert view(database, officer(CO_HANDLER)).parts[1].result_text == TEXT


def test_a_draft_is_not_stuck_when_the_last_approver_leaves(database: Database) -> None:
    review_by_head(database)
    result_id = answer(database, officer())
    employ(database, HEAD, None, sequence=2)
    assert kinds(database, officer()) == ["review"]
    assert do(database, drafts.ApproveDraft, officer(), result_id=result_id) is None


@pytest.mark.parametrize("case", [{"danger": True}, {"urgency": Urgency.URGENT}])
def test_an_emergency_needs_no_approval(database: Database, case: dict[str, Any]) -> None:
    review_by_head(database, **case)
    answer(database, officer())
    assert state_of(database) == "completed"


def test_a_departments_software_needs_no_approval(database: Database) -> None:
    review_by_head(database)
    complete(database)
    assert state_of(database) == "completed"
