"""One fixed instance of everything that registry is asked about persons, and of what it answers."""

from datetime import date

from contracts.registry.commands import facts, sessions
from contracts.registry.commands import people as callers
from contracts.registry.commands.imports import StartImport, UndoImport
from contracts.registry.commands.people import (
    CorrectPerson,
    ImportRows,
    MovePerson,
    RegisterPerson,
    Removable,
)
from contracts.registry.views import imports, lists, people
from contracts.registry.views.facts import (
    BuildingFacts,
    BuildingPremises,
    BuildingReceipt,
    BusinessKind,
    PersonFacts,
    Sex,
)
from contracts.registry.views.imports import ImportState
from contracts.registry.views.people import CallerNoted
from contracts.registry.views.phones import PhoneCheck
from contracts.registry.views.sessions import CodeDelivery, WindowCode
from tests.contract.samples.common import AT, COMMAND, DAY, LATER, PERSON, UNIT, WORKER

COMMANDS = (
    facts.CorrectPersonFacts(command_id=COMMAND, person_id=PERSON, lives_alone=True, tenure=None),
    facts.SetVacancy(command_id=COMMAND, household="c02-g01-s01-d1-h101", is_vacant=True),
    facts.SaveBuildingPremises(
        command_id=COMMAND, building="c02-g01-s01", name="便利店", use=BusinessKind.SHOP
    ),
    facts.RemoveBuildingPremises(command_id=COMMAND, building="c02-g01-s01", premises_id=UNIT),
    RegisterPerson(
        command_id=COMMAND,
        person_id=PERSON,
        household="c02-g01-s01-d1-h101",
        relation=people.Relation.HEAD,
        since=DAY,
        name="王小花",
        birthday=date(1970, 1, 1),
        id_number="990303197001010012",
        phone="19900000001",
        address="四矿小区1号楼1单元101",
    ),
    sessions.ConfirmPhone(
        command_id=COMMAND, person_id=PERSON, phone="12000000000", checked=PhoneCheck.AT_HOME
    ),
    sessions.SignOutPerson(command_id=COMMAND, person_id=PERSON),
    MovePerson(
        command_id=COMMAND,
        person_id=PERSON,
        household="c02-g01-s01-d1-h102",
        relation=people.Relation.CHILD,
        on=DAY,
    ),
    CorrectPerson(
        command_id=COMMAND,
        person_id=PERSON,
        reason="与身份证核对，姓名写错",
        name="王晓花",
        birthday=date(1970, 1, 2),
        id_number="990303197001020012",
        phone="19900000002",
        address="四矿小区1号楼1单元102",
        died_on=DAY,
        household="c02-g01-s01-d1-h102",
        relation=people.Relation.SPOUSE,
        since=DAY,
        remove=(Removable.PHONE,),
    ),
    ImportRows(command_id=COMMAND, kind=people.ImportKind.PERSONS, content=b"a,b\n1,2\n"),
    callers.NoteCaller(command_id=COMMAND, caller_id=PERSON, phone="19900000001", name="王女士"),
    UndoImport(command_id=COMMAND, import_id=UNIT),
    StartImport(command_id=COMMAND, import_id=UNIT, kind=people.ImportKind.PERSONS, content=b"encrypted"),
)

_VIEW = people.PersonView(
    person_id=PERSON,
    name="王*",
    born_in=1970,
    id_number="990303********0012",
    phone="199****0001",
    address="****",
    household="c02-g01-s01-d1-h101",
    relation="head",
    since=DAY,
)
_OWNER = people.OwnerView(owner_id=PERSON, name="王*", organisation=False, since=DAY)
_UNIT = people.UnitView(
    unit_id=UNIT,
    code="c02-g01-s01-d1-h101",
    place="c02-g01-s01-d1-h101",
    use="dwelling",
    area_hundredths_m2=6_825,
    owners=(_OWNER,),
)
_BODY = people.BodyView(
    code="c02-residents-committee",
    kind="residents_committee",
    name_zh="段南沟社区居民委员会",
    name_en="Duannangou community: residents' committee",
    valid_from=DAY,
)
_GROUP = people.GroupView(
    code="c02-rg01",
    name_zh="四矿小区1号楼居民小组",
    name_en="Sikuang estate, building 1: residents",
    households=50,
)
_REVEAL = people.RevealView(
    at=AT, person_id=PERSON, revealed_to=str(WORKER), fields=("phone",), reason="核实漏水情况", name="王芳"
)

_ENTRY = people.RollEntryView(
    entitlement_id=COMMAND,
    places=("c02-g01-s01-d1-h101",),
    electors=("王*",),
    organisations=("矿务局",),
    area_hundredths_m2=6_825,
)
_NUMBERS = lists.ResidentNumbers(people=3, households=2, from_60=1)
_GRID_NUMBERS = lists.GridResidentNumbers(grid="c02-g01", numbers=_NUMBERS)
_LIST_ROW = lists.ResidentListRow(person_id=PERSON, cells=("王小花",))

ANSWERS = (
    PersonFacts(sex=Sex.FEMALE, lives_alone=True, emergency_name="李强", emergency_phone="19900000002"),
    BuildingFacts(
        vacant=("c02-g01-s01-d1-h101",),
        premises=(BuildingPremises(premises_id=UNIT, name="便利店", use=BusinessKind.SHOP, location="一层"),),
    ),
    BuildingReceipt(building="c02-g01-s01"),
    _NUMBERS,
    _GRID_NUMBERS,
    lists.ResidentCounts(total=_NUMBERS, grids=(_GRID_NUMBERS,)),
    _LIST_ROW,
    lists.ResidentListing(columns=(lists.ListColumn.NAME,), rows=(_LIST_ROW,)),
    _ENTRY,
    people.RollEntryPage(items=(_ENTRY,), next_cursor=None),
    people.RollPreview(households=10, adults=23, owners=11),
    people.PersonReceipt(person_id=PERSON, household="c02-g01-s01-d1-h101"),
    people.ImportReport(
        kind="persons",
        rows=2,
        new=1,
        known=0,
        faults=(people.RowFault(row=3, column="id_number", code="numeric_cell"),),
    ),
    _VIEW,
    people.PersonPage(items=(_VIEW,), next_cursor=None),
    people.CallerFound(account_id=PERSON, name="张*", grid="c02-g01"),
    people.PersonRevealed(person_id=PERSON, phone="19900000001"),
    people.PhoneRevealed(phone="19900000001"),
    _REVEAL,
    people.RevealPage(items=(_REVEAL,)),
    _UNIT,
    people.UnitPage(items=(_UNIT,), next_cursor=None),
    _BODY,
    _GROUP,
    people.CommunityView(code="c02", bodies=(_BODY,), groups=(_GROUP,)),
    CallerNoted(caller=PERSON, kept_until=LATER),
    imports.ImportReceipt(import_id=UNIT, state=ImportState.QUEUED, rows=22_000),
    imports.ImportView(
        import_id=UNIT,
        kind=people.ImportKind.PERSONS,
        state=ImportState.DONE,
        dry_run=False,
        requested_at=AT,
        expires_at=LATER,
        rows=3,
        handled=3,
        new=2,
        known=0,
        corrected=0,
        faulty=1,
        faults=(people.RowFault(row=3, column="id_number", code="numeric_cell"),),
        columns=(people.ColumnRead(heading="姓名", read_as="name"),),
        passed_over=(5,),
    ),
    imports.ImportFile(content=b"encrypted"),
    imports.ImportSample(content=b"a workbook"),
    imports.ImportKey(public=b"a public key"),
    CodeDelivery(by_phone=True),
    WindowCode(code="042137965508", valid_minutes=30),
    people.CodeRequested(request_id=COMMAND, expires_at=LATER),
)
