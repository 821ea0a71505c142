"""A report that becomes confidential comes back to the dispatcher; one sent so loses its photos' metadata."""

import psycopg

from tests.component.gateway.pictures import a_photo_that_knows_where
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, eventually
from tests.e2e.neighbours import heads_of, signed_in
from tests.e2e.walking import DISPATCHER, RESIDENT, Trail

NAME = "赵示例"
VERSION = "有居民反映公交站旁的路灯不亮。"


def list_waiting(district: District, kind: str) -> list[str]:
    todos = district.person(DISPATCHER).get("/desks/todos", kind=kind, limit=100).json()
    return [each["case_id"] for each in todos["items"]]


def test_a_report_that_is_marked_later_waits_for_the_dispatchers_version(district: District) -> None:
    trail = Trail(district)
    case_id = trail.report(text=f"我是{NAME}，车棚旁的路灯不亮。")
    trail.take(RESIDENT, case_id, "confidentiality")
    assert NAME not in district.person(WORKER).get(f"/cases/{case_id}").text
    assert case_id in list_waiting(district, "redaction")
    trail.take(DISPATCHER, case_id, "redaction", {"text": VERSION})
    assert case_id not in list_waiting(district, "redaction")


def test_the_dispatcher_and_not_the_clerk_calls_whoever_made_a_confidential_report(
    district: District,
) -> None:
    trail, (number,) = Trail(district), heads_of("c02-g01", at_most=1)
    reporter = signed_in(district, number)
    case_id = reporter.post("/cases", a_report(grid="c02-g01", text="路灯不亮，别说是我说的。")).json()[
        "case_id"
    ]
    trail.checked(case_id)
    assert reporter.post(f"/cases/{case_id}/confidentiality", {}).ok
    assert district.person("clerk-c02").post(f"/cases/{case_id}/contact").status_code == 403
    assert case_id in list_waiting(district, "visit")
    assert trail.take(DISPATCHER, case_id, "contact")["phone"] == number
    trail.take(DISPATCHER, case_id, "visits/satisfied", {"score": 5, "resolved": True, "channel": "phone"})
    reporter.case_when(case_id, "closed")


def test_a_complaint_that_nobody_ticked_reaches_its_investigator_with_a_version(district: District) -> None:
    trail = Trail(district)
    case_id = trail.report(category=None, text="小王要了两条鱼才肯盖章。")
    trail.take(DISPATCHER, case_id, "confidentiality")
    trail.take(DISPATCHER, case_id, "redaction", {"text": VERSION})
    trail.take(DISPATCHER, case_id, "classification", {"category": "0702"})
    case = trail.case_when(case_id, "classified")
    assert (case["confidential"], case["redaction"]["text"]) == (True, VERSION)


def test_the_background_process_strips_the_original_of_a_confidential_reports_photo(
    district: District,
) -> None:
    (number,) = heads_of("c02-g01", at_most=1)
    reporter = signed_in(district, number)
    media_id = reporter.upload(a_photo_that_knows_where()).json()["media_id"]
    with psycopg.connect(district.database("gateway")) as connection:
        ((path,),) = connection.execute("SELECT original_path FROM uploads WHERE media_id = %s", [media_id])
    original = district.cell.media / path
    assert b"canary-camera" in original.read_bytes()

    assert reporter.post("/cases", a_report(grid="c02-g01", evidence=[media_id], confidential=True)).ok

    assert b"canary-camera" not in eventually(original.read_bytes, lambda kept: b"canary-camera" not in kept)
