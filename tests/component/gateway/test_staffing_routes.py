"""Lists of staff and the removal of departments, as the gateway passes them on."""

from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.queries import DepartmentOrders
from contracts.registry.queries.staffing import MAX_STAFF_FILE_BYTES
from contracts.registry.views.reference import DepartmentView
from tests.component.gateway.cell import code_of


def test_an_oversized_list_of_staff_is_refused_before_anybody_reads_it(cell):
    head = b'--x\r\nContent-Disposition: form-data; name="file"; filename="staff.csv"\r\n\r\n'
    data = head + b"," * (MAX_STAFF_FILE_BYTES + 1) + b"\r\n--x--\r\n"
    form = "multipart/form-data; boundary=x"
    refused = cell.ask("POST", "/staff-lists", token=cell.token("operator"), data=data, content_type=form)
    assert code_of(refused) == "payload_too_large"


def test_a_removal_carries_the_open_orders_that_dispatch_has_counted(cell):
    cell.rpc.tell("dispatch", "department_orders", DepartmentOrders(departments={"LYJ": 2, "CGJ": 5}))
    cell.rpc.tell(
        "registry", "remove_department", DepartmentView(code="LYJ", name_zh="林", name_en="F", former="")
    )
    assert cell.post("/departments/LYJ/removal", {}, token=cell.token("operator")).status_code == 200
    assert cell.rpc.last().command.open_orders == 2


def test_the_token_of_a_department_ends_with_its_removal_and_not_with_a_refused_one(cell):
    own, other = (cell.token("department", department=code) for code in ("LYJ", "CGJ"))
    cell.rpc.tell("dispatch", "department_orders", DepartmentOrders(departments={}))
    removed = DepartmentView(code="LYJ", name_zh="林", name_en="F", former="")
    for outcome, status in ((RemoteRefusal("unfit_reference"), 200), (removed, 401)):
        cell.rpc.tell("registry", "remove_department", outcome)
        cell.post("/departments/LYJ/removal", {}, token=cell.token("operator"))
        assert [cell.get("/me", token=each).status_code for each in (own, other)] == [status, 200]
