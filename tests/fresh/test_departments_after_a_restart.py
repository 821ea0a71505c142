"""What an operator did about departments is still so when the cell has been down."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from contracts.topology import name_department_user
from ops.admin.departments import DepartmentAdmin
from ops.admin.reference import ReferenceAdmin
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.department_settings import read_settings
from ops.runtime.display import Display
from ops.runtime.processes import STOP_STAGES
from ops.runtime.supervision import Supervisor
from ops.servers.broker_access import accepts_login
from ops.servers.servers import Servers
from tests.support.cells import own_cell, start

pytestmark = pytest.mark.extended

ADDED, ROTATED, REMOVED = "LYJ", "CGJ", "TYJ"
URI = "QIAOTOU_AMQP_URI"


@pytest.fixture(scope="module")
def cell() -> Iterator[Cell]:
    with own_cell("restarted") as made:
        yield made


def test_a_restart_keeps_who_was_added_rotated_and_removed(cell: Cell) -> None:
    start(cell)
    enrolment = DepartmentAdmin(cell, Display(quiet=True))
    old = {code: read_settings(cell, code)[URI] for code in (ROTATED, REMOVED)}
    enrolment.add(ADDED, zh="林业局", en="Forestry")
    enrolment.rotate(ROTATED)
    ReferenceAdmin(Servers(cell).databases).load(b"code,dept\n0806,MZJ\n", on=None, dry_run=False)
    enrolment.remove(REMOVED, drop_queue=False)
    told = _files(cell)

    Supervisor(cell).shut_down(STOP_STAGES)
    with pytest.raises(OperatorError, match="not running"):
        DepartmentAdmin(cell, Display(quiet=True))
    start(cell)

    assert _files(cell) == told
    assert not any(accepts_login(each) for each in old.values())
    assert not accepts_login(Servers(cell).broker.url(name_department_user(REMOVED)))
    for code in (ADDED, ROTATED, "GAF"):
        assert accepts_login(read_settings(cell, code)[URI])
    states = {each.code: each.state for each in enrolment.all()}
    assert (states[ADDED], states[ROTATED], states[REMOVED]) == ("added", "of the district", "removed")


def test_departments_are_listed_by_the_names_that_the_district_gives_them(cell: Cell) -> None:
    """They were those of the repository's files."""
    renamed = "code,zh,en\nGAF,区公安分局,District police\n".encode()
    ReferenceAdmin(Servers(cell).databases).load(renamed, on=None, dry_run=False)
    names = {each.code: (each.name_zh, each.name_en) for each in DepartmentAdmin(cell, Display()).all()}
    assert names["GAF"] == ("区公安分局", "District police")


def _files(cell: Cell) -> dict[str, str]:
    return {Path(each).name: each.read_text() for each in sorted(cell.departments.iterdir())}
