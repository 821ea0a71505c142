"""What residents and grid workers write on their phones, as the services keep and pass it on."""

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import a_report, a_word
from tests.e2e.walking import RESIDENT, Trail

pytestmark = pytest.mark.extended


def test_the_longest_report_is_kept_whole_and_found_by_its_last_words(district: District) -> None:
    # No two characters are alike, so the search index gets as many keys as there can be.
    text = "".join(map(chr, range(0x4E00, 0x4E00 + 5_000)))
    resident = district.person("resident")
    case_id = resident.post("/cases", a_report(text=text)).json()["case_id"]
    assert resident.get(f"/cases/{case_id}").json()["text"] == text
    assert case_id in [
        each["case_id"] for each in resident.post("/cases/search", {"q": text[-6:]}).json()["items"]
    ]


def test_a_report_for_somebody_else_is_not_placed_at_home_and_gives_the_department_her_number(
    district: District,
) -> None:
    report = {"text": "母亲家门口路灯不亮\n（替别人反映，现场联系电话：139 0000 0001）", "elsewhere": True}
    case_id = district.person(RESIDENT).post("/cases", a_report(grid=None, **report)).json()["case_id"]
    assert district.person("dispatcher").get(f"/cases/{case_id}").json()["grid"] == "unknown"
    trail = Trail(district)
    order_id = trail.signed(trail.report(**report))
    contact = district.person("officer-cgj").post(f"/department/orders/{order_id}/contact").json()
    assert "13900000001" in (contact["phone"], contact["stated_phone"])


def test_the_diarys_file_has_no_confidence_no_withdrawn_entry_and_no_formula(district: District) -> None:
    worker = district.person("worker-c02-g01")
    formula, confided, mistaken = f"={a_word()}", a_word(), a_word()
    assert worker.post("/diary", {"heard": formula}).ok
    assert worker.post("/diary", {"heard": confided, "confidential": True}).ok
    entry_id = worker.post("/diary", {"heard": mistaken}).json()["entry_id"]
    assert worker.post(f"/diary/{entry_id}/withdrawal", {"reason": "是别的网格的事"}).ok
    exported = worker.get("/diary/file").text
    assert [each in exported for each in (f",'{formula}", confided, mistaken)] == [True, False, False]
