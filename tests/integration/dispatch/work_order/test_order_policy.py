"""Lists of orders leave out, in SQL, exactly what the page of an order refuses."""

from itertools import product

from contracts.dispatch.queries import ListOrders
from contracts.procedures import CaseAudience, Procedure, Restriction
from contracts.registry.events import DepartmentDefined
from contracts.vocabulary import Role
from services.dispatch.work_order import queries, reads
from services.dispatch.work_order.visibility import may_see
from tests.integration.dispatch.district import define, hear
from tests.unit.dispatch.builders import LEAD, an_id, classified, officer, somebody

KINDS = (
    {"procedure": Procedure.COMPLAINT, "confidential": True},
    {"audience": CaseAudience.HIDDEN},
    {"audience": CaseAudience.HIDDEN, "rescue": True},
)
ACCUSED = (None, Role.DISPATCHER, Role.INSPECTOR, Role.ARCHIVIST, Role.DEPARTMENT)
RESTRICTIONS = [Restriction(), Restriction(confidential=True, audience=CaseAudience.CENTRE)] + [
    Restriction(**kind, accused_role=role, accused_department=department)
    for kind, role, department in product(KINDS, ACCUSED, (None, LEAD))
]


def test_a_list_has_the_orders_that_the_caller_may_open(database):
    define(database, DepartmentDefined(code=LEAD, name_zh="城市管理局", name_en="Urban management"))
    case_ids = [an_id(f"case {n}") for n in range(len(RESTRICTIONS))]
    for case_id, restriction in zip(case_ids, RESTRICTIONS, strict=True):
        hear(database, classified(case_id=case_id, restriction=restriction))
    with database.reading() as connection:
        orders = [each for case_id in case_ids for each in reads.list_of_case(connection, case_id)]
    roles = (["dispatcher"], ["inspector"], ["archivist"], ["operator"], ["operator", "inspector"])
    for caller in (officer(), *(somebody("staff", *each) for each in roles)):
        listed = {
            each.order_id for each in queries.list_orders(database, caller, ListOrders(limit=100)).items
        }
        assert listed == {each.order.id for each in orders if may_see(caller, each)}, caller
        assert 0 < len(listed) < len(orders)
