"""A task and a count each show the files that were handed in for them, and no other upload."""

from msgspec.structs import replace

from contracts.governance.views.boxes import CountDesk, ReplacedSheet
from contracts.governance.views.tasks import TaskReport
from contracts.vocabulary import Evidence
from tests.component.gateway.cell import Cell
from tests.component.gateway.pictures import a_photo
from tests.component.gateway.test_links import held
from tests.contract.samples.committee_elections import ANSWERS
from tests.contract.samples.common import AT
from tests.contract.samples.task_steps import TASK


def upload_three(cell: Cell) -> list[Evidence]:
    files = (held(cell, a_photo(seed=each)) for each in range(3))
    return [Evidence(media_id=each.media_id, sha256=each.sha256, kind=each.kind) for each in files]


def test_a_department_gets_the_files_of_each_report_of_its_task(cell: Cell) -> None:
    files, token = upload_three(cell), cell.token("department", department="MZJ")
    reports = [TaskReport(at=AT, done=True, role="clerk", text="", evidence=(each,)) for each in files[:2]]
    cell.rpc.tell("governance", "own_task", replace(TASK, reports=tuple(reports)))
    answers = [cell.get(f"/tasks/{TASK.task_id}/media/{each.media_id}", token=token) for each in files]
    assert [each.status_code for each in answers] == [200, 200, 404]


def test_the_district_gets_the_photo_of_a_tally_sheet_and_of_the_one_that_it_replaced(cell: Cell) -> None:
    files, token = upload_three(cell), cell.token("dispatcher")
    (desk,) = (each for each in ANSWERS if isinstance(each, CountDesk))
    earlier = ReplacedSheet(
        figures=desk.items[0].figures, evidence=(files[0],), replaced_at=AT, reason="漏计"
    )
    box = replace(desk.items[0], evidence=(files[1],), replaced=(earlier,))
    cell.rpc.tell("governance", "count_desk", replace(desk, items=(box,)))
    answers = [cell.get(f"/votes/{desk.vote_id}/boxes/media/{each.media_id}", token=token) for each in files]
    assert [each.status_code for each in answers] == [200, 200, 404]
