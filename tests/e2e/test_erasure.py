"""A passage is blacked out and a guest is deleted, in all services."""

import pytest

from tests.e2e.district import CLERK, a_report, a_word, eventually
from tests.e2e.neighbours import signed_in
from tests.e2e.planting import new_phone, posted
from tests.e2e.walking import Trail

pytestmark = pytest.mark.extended


def reported(by, text):
    return f"/cases/{posted(by, '/cases', a_report(text=text))['case_id']}"


def test_two_people_black_out_a_passage_in_a_report_and_in_its_result(district):
    word, dispatcher, officer = a_word(), district.person("dispatcher"), district.person("officer-cgj")
    case = reported(district.person("resident"), f"路灯不亮，邻居{word}摔伤了。")
    (order,) = eventually(lambda: dispatcher.get(f"{case}/orders").json()["items"], bool)
    path, result = f"/department/orders/{order['order_id']}", Trail(district).result("officer-cgj")
    posted(officer, f"{path}/signature", {})
    posted(officer, f"{path}/completion", result | {"text": f"路灯已经修好，已上门看望{word}。"})

    posted(district.person(CLERK), f"{case}/erasures", {"cause": "requested", "passage": word})
    (proposal,) = dispatcher.get(f"{case}/erasures").json()["items"]
    posted(dispatcher, f"/erasures/{proposal['erasure_id']}/decision", {"agreed": True})
    eventually(lambda: dispatcher.get(case).text + officer.get(path).text, lambda text: word not in text)
    assert "█" in officer.get(path).json()["case"]["text"]


def test_a_guest_deletes_their_data_once_their_report_is_settled(district):
    number, dispatcher = new_phone(), district.person("dispatcher")
    guest = signed_in(district, number)
    case = reported(guest, f"路灯不亮，请找司马文，{number}")
    assert guest.post("/me/deletion", {}).json()["code"] == "data_still_needed"
    assert district.person("resident").post("/me/deletion", {}).status_code == 403
    posted(guest, f"{case}/withdrawal", {})
    assert guest.post("/me/deletion", {"name": "司马文"}).ok
    eventually(
        lambda: dispatcher.get(case).json()["text"], lambda text: text == f"路灯不亮，请找███，{'█' * 11}"
    )
    eventually(lambda: guest.get("/me").status_code, lambda status: status == 401)
