"""One fixed instance of everything that is asked about changes of reference data, and answered."""

from typing import Any

from contracts.categories import Flag, Purpose
from contracts.procedures import Procedure
from contracts.registry.commands import reference
from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.events import Tier
from contracts.registry.queries import reference as registry
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.views import outlines
from contracts.registry.views.category_sheets import CategoryChoice, CategoryChoices
from contracts.registry.views.imports import ImportState
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import (
    ChangedField,
    CommunityAdditions,
    ReferenceChange,
    ReferenceChanges,
    ReferenceJobView,
    ReferenceKind,
    ReferenceOutcome,
    ReferenceSheet,
    ReferenceTable,
)
from contracts.registry.views.units import UnitChoices
from contracts.tables import TableChoice
from contracts.vocabulary import Kind, Urgency
from tests.contract.samples.common import COMMAND, DAY, POINT, WORKER

_IT = {"command_id": COMMAND, "on": DAY}
_HOURS = "08:30-12:00,14:30-18:00"

_SHEET: dict[str, Any] = {
    "holds": ReferenceSheet.CATEGORIES,
    "choice": TableChoice(sheet=1, columns={"name_1": "领域"}, ask=True),
    "categories": CategoryChoices(
        items={"18": CategoryChoice(limit="3wd")},
        purposes={Purpose.GAS_LEAK: "77"},
        close_replaced=True,
        close_rest=True,
    ),
    "units": UnitChoices(same={"SCJ": 12, "ZJJ": None}),
}
COMMANDS = (
    reference.DefinePlace(
        **_IT,
        code="c01-g09",
        tier=Tier.GRID,
        parent="c01",
        name_zh="第九网格",
        name_en="Grid 9",
        point=POINT,
        number="410102001009",
    ),
    reference.DefineCategory(
        **_IT,
        code="0299",
        name_zh="充电桩",
        name_en="charging points",
        kind=Kind.COMPONENT,
        department="CGJ",
        urgency=Urgency.NORMAL,
        limit="3wd",
        small=False,
        photos=False,
        parent="02",
        group=False,
        procedure=Procedure.REPAIR,
        purposes=(Purpose.ERRAND,),
        flags=(Flag.PUBLISHABLE,),
        resembles="0202",
        street_leads=True,
        new_meaning=True,
    ),
    reference.RemovePlace(command_id=COMMAND, code="c01-g09"),
    reference.StartReferenceJob(
        **_IT, job_id=COMMAND, content=b"code,dept\n0101,CGJ\n", dry_run=True, **_SHEET
    ),
    reference.DefineDepartment(**_IT, code="CGJ", name_zh="城市管理综合执法局", number="1583"),
    reference.SetWorkingHours(**_IT, hours=_HOURS),
    reference.PublishYear(command_id=COMMAND, year=2012, holidays=(DAY,), working_weekends=()),
    LoadOutlines(
        command_id=COMMAND,
        content=b"{}",
        coordinates=Coordinates.GCJ_02,
        meridian_deg=114,
        leave_unmatched=True,
        allow_far=True,
        assigned={"WG1": "c01-g01"},
    ),
    reference.LoadYear(command_id=COMMAND, content=b"date,works\n2027-01-01,no\n"),
    reference.LoadReference(
        **_IT, content=b"code,dept\n0101,CGJ\n", coordinates=Coordinates.GCJ_02, **_SHEET
    ),
)
QUERIES = (
    registry.ListReferenceChanges(),
    registry.ExportReference(kind=ReferenceKind.CATEGORY),
    registry.ExportCommunities(),
    registry.GetReferenceJob(job_id=COMMAND),
    CheckOutlines(
        content=b"{}", coordinates=Coordinates.GCJ_02, meridian_deg=114, assigned={"WG1": "c01-g01"}
    ),
    registry.CheckYear(content=b"date,works\n2027-01-01,no\n"),
    registry.CheckReference(
        content=b"code,dept\n0101,CGJ\n", on=DAY, coordinates=Coordinates.GCJ_02, **_SHEET
    ),
)
_CHANGE = ReferenceChange(
    kind=ReferenceKind.CATEGORY,
    code="0101",
    on=DAY,
    name_zh="暴露垃圾渣土",
    name_en="exposed rubbish",
    fields=(ChangedField(field="department", before="COM", after="CGJ"),),
    version=7,
    by=str(WORKER),
)
_SQUARE = ((113.567, 37.871), (113.567, 37.867), (113.572, 37.867), (113.567, 37.871))
ANSWERS = (
    outlines.OutlinePreview(
        outlines=(
            outlines.PreviewedOutline(
                label="第一网格", code="c01-g01", tier=Tier.GRID, unmatched=None, polygons=((_SQUARE,),)
            ),
        ),
        in_metres=True,
        meridian_deg=114,
        meridians=(outlines.MeridianChoice(meridian_deg=114, longitude_deg=113.567, latitude_deg=37.871),),
        far=outlines.FarOutline(label="第一网格", km=260),
        places=(outlines.OutlinedPlace(code="c01-g01", parent="c01", name_zh="第一网格", name_en="Grid 1"),),
        missing=("c01",),
    ),
    outlines.Outlines(
        type="FeatureCollection",
        features=(
            outlines.Outline(
                type="Feature",
                properties=outlines.OutlineProperties(code="c01-g01", tier=Tier.GRID, fictional=True),
                geometry=outlines.OutlineGeometry(type="MultiPolygon", coordinates=((_SQUARE,),)),
            ),
        ),
    ),
    _CHANGE,
    ReferenceChanges(version=7, items=(_CHANGE,)),
    ReferenceJobView(
        job_id=COMMAND,
        state=ImportState.DONE,
        dry_run=True,
        outcome=ReferenceOutcome(
            changed=3,
            communities=(
                CommunityAdditions(
                    name_zh="东风社区", street="城关街道", is_new=True, grids=("东风社区第一网格",)
                ),
            ),
            others=(_CHANGE,),
        ),
    ),
    ReferenceTable(content="code,dept\r\n0101,CGJ\r\n"),
)
