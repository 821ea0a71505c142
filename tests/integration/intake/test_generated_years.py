"""The benchmark's cases are such as intake and dispatch would have made."""

from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime

from chassis.principal import Principal
from contracts.dispatch.queries import ListOrders
from contracts.governance.queries import GetAgenda
from contracts.intake.queries import GetCase, GetTimeline
from contracts.notify.queries import ListMessages
from services.dispatch.work_order.queries import list_orders
from services.governance.meeting.queries import get_agenda
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.queries.cases import get_case, get_timeline
from services.notify.message.queries import list_messages
from tests.integration.intake.district import DISPATCHER
from tests.integration.intake.running import Intake
from tests.support.messages import rows
from tests.support.patience import patient_database
from tools.bench.desks import fill


def test_generated_cases_have_lives_and_orders_like_real_ones(
    intake: Intake, database: Callable[[str], str]
) -> None:
    urls = {service: database(service) for service in ("dispatch", "notify", "governance")}
    urls["intake"] = intake.database.engine.url.render_as_string(hide_password=False)
    orders = fill(urls.__getitem__, 1_000, until=datetime.now(UTC))
    found = intake.rows("SELECT state, min(case_id::text)::uuid FROM cases GROUP BY state")
    states = {State(row[0]): row[1] for row in found}
    assert STILL_OPEN - {State.AWAITING_REPORTER} <= set(states)
    for state, case_id in states.items():
        view = get_case(intake.database, DISPATCHER, GetCase(case_id=case_id))
        entries = get_timeline(intake.database, DISPATCHER, GetTimeline(case_id=case_id)).entries
        assert (view.state, len(entries), entries[-1].state) == (state, view.version, state)
        assert (view.lead is None) == (state is State.REPORTED)
    with closing(patient_database(urls["dispatch"], source="dispatch")) as dispatch:
        listed = list_orders(dispatch, DISPATCHER, ListOrders(limit=100)).items
    assert len(listed) == min(100, orders)
    assert {each.state for each in listed} >= {"offered", "signed", "completed"}
    with closing(patient_database(urls["notify"], source="notify")) as notify:
        ((person,),) = rows(
            notify, "SELECT person FROM message GROUP BY person ORDER BY count(*) DESC LIMIT 1"
        )
        messages = list_messages(notify, Principal(subject=str(person)), ListMessages(limit=100)).items
    assert {each.template for each in messages} >= {"case.reported", "case.classified", "case.answered"}
    with closing(patient_database(urls["governance"], source="governance")) as governance:
        items = get_agenda(governance, DISPATCHER, GetAgenda()).waiting
    assert {each.case_id for each in items} == {
        row[0] for row in intake.rows("SELECT case_id FROM cases WHERE state = 'awaiting_conference'")
    }
