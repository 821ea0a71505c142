import json
import os
import subprocess
from functools import partial
from pathlib import Path

from civicbot import Endpoint, Open311Client
from georeport import GeoReport

from tests.e2e.conftest import District
from tests.e2e.district import eventually

A_PLACE = {"lat": 37.8703, "lng": 113.5695}
WORDS = "路灯不亮 <b>& 夜间</b> 行走不便, 请尽快维修。"


PAGE = Path(__file__).parents[2] / "docs/integrator/open311.md"


def test_programs_that_exist_already_read_and_report(district: District) -> None:
    """PyPI's georeport reads; it cannot report, so civicbot does."""
    base = f"{district.base}/open311/v2"
    city = Endpoint(id="qiaotou", name="Qiaotou", base_url=base, write=True)
    program = Open311Client(city)
    report = {
        "dry_run": False,
        "confirm": "SEND",
        "api_key": district.issue_open311_key("city-app"),
        **A_PLACE,
    }
    report |= {"description": WORDS, "first_name": "Ming", "last_name": "Wang", "phone": "13900139000"}
    made, again = (program.create_request("0202", validate_remote=True, **report).response for _ in "12")
    assert made == again
    number = made[0]["service_request_id"]

    for form in ("json", "xml"):
        reader = GeoReport(base, output_format=form)
        assert {"0202", "0101"} <= {each["service_code"] for each in reader.get_service_list()}
        assert reader.get_service_definition("0202")["service_code"] == "0202"
        found = eventually(partial(reader.get_service_request, number), lambda it: it["expected_datetime"])
        assert (found["status"], found["service_code"], found["address_id"]) == ("open", "0202", "c01-g01")
        assert found["agency_responsible"] == "城市管理局"
        assert found["description"] is None
    listed = GeoReport(base).get_service_requests(service_code="0202", status="open")
    assert number in {each["service_request_id"] for each in listed}

    (case,) = district.person("dispatcher").post("/cases/search", {"q": number}).json()["items"]
    assert case["excerpt"] == WORDS


def test_the_example_of_the_page_reports(district: District) -> None:
    example = PAGE.read_text().split("```")[1].replace("http://127.0.0.1:8480", district.base)
    run = subprocess.run(
        ["sh", "-ec", example],
        cwd=PAGE.parents[2],
        env={**os.environ, "QIAOTOU_FOLDER": str(district.cell.folder)},
        capture_output=True,
        text=True,
        check=True,
        timeout=120,
    )
    (made,) = json.loads(run.stdout)
    assert made["service_request_id"], run.stdout
