"""Who the district is, over HTTP."""

from contracts.registry.views.district import DistrictPhone, DistrictView, Emblem
from tests.component.gateway.cell import Cell
from tests.component.gateway.test_reference_changes import FILE, hand_in

NAMED = DistrictView(
    code="330106",
    name_zh="西湖区",
    name_en="Xihu",
    phones=(DistrictPhone(label="值班电话", number="0571-12345678"),),
    emblem="0123456789abcdef",
)


def test_anybody_learns_that_the_district_has_no_name_yet(cell: Cell) -> None:
    unnamed = {"code": None, "name_zh": "", "name_en": "", "centre": "", "phones": [], "emblem": None}
    imprint = {"authority": "", "privacy_contact": "", "icp_filing": "", "police_filing": ""}
    district = cell.get("/district").get_json()
    assert district.pop("reply_frame")["greeting"] == "尊敬的市民，您好！"
    assert district == unnamed | {"imprint": imprint, "unused_parts": []}


def test_an_operator_names_the_district_and_a_dispatcher_does_not(cell: Cell) -> None:
    cell.rpc.tell("registry", "name_district", NAMED)
    body = {"code": "330106", "name_zh": "西湖区", "phones": [{"label": "值班电话", "number": "12345"}]}
    assert cell.post("/district", body, token=cell.token("dispatcher")).status_code == 403
    assert cell.post("/district", body, token=cell.token("operator")).get_json()["code"] == "330106"
    assert cell.rpc.last().command.phones[0].number == "12345"


def test_an_emblem_is_handed_over_as_it_is(cell: Cell) -> None:
    cell.rpc.tell("registry", "set_emblem", NAMED)
    assert hand_in(cell, cell.token("operator"), "/district/emblem").status_code == 200
    assert cell.rpc.last().command.content == FILE


def test_the_emblem_is_a_picture_that_is_sent_once(cell: Cell) -> None:
    cell.rpc.tell("registry", "emblem", Emblem(content=b"\x89PNG"))
    first = cell.get("/district/emblem?v=0123456789abcdef")
    assert (first.data, first.content_type) == (b"\x89PNG", "image/png")
    assert first.headers["X-Content-Type-Options"] == "nosniff"
    assert cell.get("/district/emblem", headers={"If-None-Match": first.headers["ETag"]}).status_code == 304
