from typing import Any
from uuid import UUID

import pytest

from chassis.context import Context
from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid
from contracts.dispatch.queries import (
    FindFilesInOrders,
    GetOrder,
    ListLatestResults,
    ListOrderOutcomes,
    ListOrders,
    ListOrdersOfCase,
)
from contracts.registry.events import DepartmentDefined
from services.dispatch.erasure import find_files_in_orders
from services.dispatch.work_order import queries
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.work_order import order_id_of
from services.refusals import UnknownDepartment
from tests.integration.dispatch.district import (
    DISPATCHER,
    ORDER,
    complete,
    define,
    do_part,
    hand_in,
    hear,
    sign,
)
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    LEAD,
    STRANGER,
    TEXT,
    an_id,
    classified,
    officer,
    place_corrected,
    somebody,
)


def complete_one(database: Database) -> None:
    hear(database, classified(co_handlers=(CO_HANDLER,)))
    sign(database)
    do_part(database, CO_HANDLER)
    complete(database)


def listed(database: Database, principal: Principal = DISPATCHER, **asked: Any) -> list[UUID]:
    page = queries.list_orders(database, principal, ListOrders(**asked))
    return [view.order_id for view in page.items]


def test_a_completed_order_shows_its_result_to_those_who_may_see_it(database: Database) -> None:
    complete_one(database)
    reporter = somebody("resident", "resident")
    for principal in (officer(), officer(CO_HANDLER), DISPATCHER, reporter):
        view = queries.get_order(database, principal, GetOrder(order_id=ORDER))
        assert (view.state, view.result_text, len(view.evidence)) == ("completed", TEXT, 1)
        assert (view.parts[-1].department, view.parts[-1].result_text) == (
            CO_HANDLER,
            TEXT,
        ) or principal == officer()
        assert queries.list_orders_of_case(
            database, principal, ListOrdersOfCase(case_id=an_id("case"))
        ).items == (view,)


def test_the_file_of_a_result_leads_to_its_case(database: Database) -> None:
    complete_one(database)
    (file,) = queries.get_order(database, DISPATCHER, GetOrder(order_id=ORDER)).evidence
    query = FindFilesInOrders(media_ids=(file.media_id, an_id("another file")))
    found = find_files_in_orders(database, Context.for_system(), query)
    assert [(each.media_id, each.case_id) for each in found.results] == [(file.media_id, an_id("case"))]


def test_results_are_exported_only_to_those_who_may_see_their_orders(database: Database) -> None:
    complete_one(database)
    query = ListOrderOutcomes(order_ids=(ORDER,))
    outcome = queries.list_order_outcomes(database, DISPATCHER, query)[ORDER]
    assert (outcome.result, outcome.signed_at <= outcome.answered_at) == (TEXT, True)
    assert queries.list_order_outcomes(database, officer(STRANGER), query) == {}


def test_the_latest_results_of_cases_are_read_by_the_hotline_and_not_by_strangers(database: Database) -> None:
    complete_one(database)
    query = ListLatestResults(case_ids=(an_id("case"), an_id("another case")))
    hotline = Principal(subject="hotline", roles=frozenset({"hotline"}))
    assert queries.list_latest_results(database, hotline, query).texts == {an_id("case"): TEXT}
    assert queries.list_latest_results(database, officer(STRANGER), query).texts == {}


def test_a_result_that_completes_nothing_yet_is_not_shown(database: Database) -> None:
    hear(database, classified())
    hand_in(database)
    view = queries.get_order(database, officer(), GetOrder(order_id=ORDER))
    assert (view.result_id, view.result_text, view.evidence) == (None, None, ())


def test_to_others_an_order_does_not_exist(database: Database) -> None:
    complete_one(database)
    neighbour = somebody("neighbour", "resident")
    for principal in (officer(STRANGER), neighbour):
        with pytest.raises(UnknownOrder):
            queries.get_order(database, principal, GetOrder(order_id=ORDER))
        assert (
            queries.list_orders_of_case(database, principal, ListOrdersOfCase(case_id=an_id("case"))).items
            == ()
        )


def test_nobody_is_the_reporter_of_an_anonymous_case(database: Database) -> None:
    hear(database, classified(reporter_id=None))
    with pytest.raises(UnknownOrder):
        queries.get_order(database, somebody("resident", "resident"), GetOrder(order_id=ORDER))


def test_a_departments_orders_come_in_pages_newest_first_each_once(database: Database) -> None:
    define(database, DepartmentDefined(code=LEAD, name_zh="城市管理局", name_en="Urban management"))
    for i in range(7):
        lead = LEAD if i % 2 else CO_HANDLER
        hear(database, classified(case_id=an_id(f"case {i}"), lead=lead, co_handlers=(LEAD,)))
    hear(database, classified(case_id=an_id("foreign"), lead=STRANGER))
    seen: list[UUID] = []
    cursor = None
    for _ in range(4):
        page = queries.list_orders(database, officer(), ListOrders(cursor=cursor, limit=2))
        seen += [view.order_id for view in page.items]
        cursor = page.next_cursor
    assert cursor is None
    assert seen == [order_id_of(an_id(f"case {i}"), 1) for i in reversed(range(7))]


def test_an_officer_finds_an_order_by_the_case_that_a_message_names(database: Database) -> None:
    define(database, DepartmentDefined(code=LEAD, name_zh="城市管理局", name_en="Urban management"))
    hear(database, classified(), classified(case_id=an_id("another")))
    view = queries.get_order(database, officer(), GetOrder(order_id=ORDER))
    assert listed(database, officer(), case_id=an_id("case")) == [ORDER]
    assert listed(database, officer(), case_id=an_id("nothing")) == []
    for name in ("number", "category", "community"):
        assert ORDER in listed(database, officer(), **{name: getattr(view, name)})
        assert listed(database, officer(), **{name: "none"}) == []
        with pytest.raises(Invalid):
            listed(database, officer(), **{name: "\0"})


def test_a_list_can_be_narrowed_to_a_state_and_by_the_district_to_a_department(database: Database) -> None:
    define(
        database,
        DepartmentDefined(code=LEAD, name_zh="城市管理局", name_en="Urban management"),
        DepartmentDefined(code=CO_HANDLER, name_zh="供电公司", name_en="Power utility"),
    )
    hear(database, classified(), classified(case_id=an_id("another"), lead=CO_HANDLER))
    sign(database)
    assert listed(database, state="signed") == [ORDER]
    assert len(listed(database)) == 2
    assert len(listed(database, department=CO_HANDLER)) == 1
    for unknown in ("XXX", "\0"):
        with pytest.raises(UnknownDepartment):
            listed(database, department=unknown)
    clerk = somebody("clerk", "clerk", community="c01")
    assert listed(database, clerk) == []
    for foreign in ({"department": CO_HANDLER}, {"community": "c02"}):
        with pytest.raises(Forbidden):
            listed(database, clerk, **foreign)


def test_the_open_orders_are_counted_by_state(database: Database) -> None:
    complete_one(database)
    hear(database, classified(case_id=an_id("another")))
    assert queries.count_open(database) == {"offered": 1, "signed": 0, "suspended": 0}
    assert queries.count_backlog(database) == {LEAD: 1}


def test_an_order_is_read_where_its_case_was_put_right(database: Database) -> None:
    complete_one(database)
    here, there = (somebody(grid, "grid_worker", grid=grid) for grid in ("c01-g01", "c02-g01"))
    place = {"community": "c02", "grid": "c02-g01"}
    hear(database, place_corrected(**place, from_grid="c01-g01"))
    view = queries.get_order(database, there, GetOrder(order_id=ORDER))
    assert (view.community, view.grid, view.state) == ("c02", "c02-g01", "completed")
    with pytest.raises(UnknownOrder):
        queries.get_order(database, here, GetOrder(order_id=ORDER))
