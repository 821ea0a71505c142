"""How those who handle an order reach its reporter: by phone, or by a question in the case."""

from uuid import UUID

from flask import Response

from contracts.dispatch.views import OrderView
from contracts.intake.commands.cases import AskByDepartment
from contracts.intake.queries import GetReporterForDepartment
from contracts.registry.queries.people import RevealPhone
from contracts.registry.views.people import PhoneRevealed
from contracts.states import OrderState, PartState
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import HANDLERS
from gateway.http.refusals import NotInHand
from gateway.http.responses import answer
from gateway.routes.common import CASE, STEP, WORDS
from gateway.routes.dispatch.department import ORDER, fetch_own_order
from gateway.routing.routes import Routes

routes = Routes("reaching", "How a department reaches the reporter.")

_SIGNED = (OrderState.SIGNED, OrderState.SUSPENDED)

routes.command(
    f"{CASE}/department-question",
    AskByDepartment,
    HANDLERS,
    public_api=True,
    problems=(*STEP, *WORDS, "reporter_unknown"),
    example={"question": "明天上午家里有人吗? 我们需要入户检查。"},
)


@routes.view(
    "POST",
    f"{ORDER}/contact",
    HANDLERS,
    public_api=True,
    answer=PhoneRevealed,
    keyed=False,
    problems=("unknown_order", "not_found", "not_in_hand", "reporter_unknown", "phone_withheld", "no_phone"),
)
def phone_of_reporter(order_id: UUID) -> Response:
    """Return the reporter's phone number. The access is logged.

    You may ask from the time you sign the order until your part is done. The number is withheld if the report
    is anonymous, confidential, or a complaint about your department.
    """
    order = fetch_own_order(order_id)
    names = app_services().names.get() or {}
    # The number is withheld if the report complains about any of them.
    reporter, *_ = (
        send_query(GetReporterForDepartment(case_id=order.case_id, department_name=name.zh if name else ""))
        for name in map(names.get, _list_units_at_work(order))
    )
    reveal = RevealPhone(
        person_id=reporter.account_id, number=reporter.number, stated_phone=reporter.stated_phone
    )
    return answer(send_query(reveal))


def _list_units_at_work(order: OrderView) -> tuple[str, ...]:
    """Return the codes of the units in whose name the caller works on an order.

    That is the caller's department or, if the order was passed down, their community and then the street
    office. Raises: NotInHand unless the order is signed and that department's part is unfinished.
    """
    passed_to = (order.passing.community,) if order.passing and principal().working_community else ()
    department = order.department if passed_to else principal().department_at(order.community)
    at_work = [
        each.department
        for each in order.parts
        if each.department == department and each.state == PartState.OPEN
    ]
    if order.state not in _SIGNED or not at_work:
        raise NotInHand
    return (*passed_to, *at_work)
