"""One fixed instance of each message about the pages of a person, a household and a building."""

from datetime import date

from contracts.governance.history_queries import ListDecisionHistory
from contracts.history import (
    HistoryCursor,
    HistoryEntry,
    HistoryKind,
    HistoryPart,
    HistoryRange,
    HistoryResident,
    HistorySubject,
)
from contracts.intake.history_queries import ListCaseHistory
from contracts.registry.events import Tier
from contracts.registry.queries.homes import GetHomeDetails, ListHomeHistory
from contracts.registry.views.homes import Door, HomeDetails, HomeHistory, PlaceAbove, RegularVisits
from contracts.registry.views.lists import CareNeed
from contracts.vocabulary import Name
from tests.contract.samples.common import AT, CASE, an_id

_BUILDING, _HOME = "c02-g01-s01", "c02-g01-s01-d1-h101"
_NAME = Name(zh="1号楼1单元101", en="Building 1, doorway 1, flat 101")
_SUBJECT = HistorySubject(community="c02", residents=(HistoryResident(person_id=an_id(1), household=_HOME),))
_RANGE = HistoryRange(limit=21, kind=HistoryKind.APPLICATION, before=HistoryCursor(at=AT, id=CASE))
_APPLICATION = HistoryEntry(
    kind=HistoryKind.APPLICATION,
    id=CASE,
    title="高龄津贴",
    is_open=True,
    at=AT,
    state="awaiting_reporter",
    case_id=CASE,
    person_id=an_id(1),
    household=_HOME,
    missing_papers=("银行卡复印件",),
)
_DOOR = Door(
    code=_HOME,
    name=_NAME,
    doorway=f"{_BUILDING}-d1",
    residents=1,
    needs=(CareNeed.LIVES_ALONE,),
    visits=RegularVisits(commitment_id=an_id(2), every_days=7, due_on=date(2026, 3, 2)),
)
QUERIES = (
    GetHomeDetails(place=_HOME, person_id=an_id(1)),
    ListHomeHistory(place=_HOME, person_id=an_id(1), range=_RANGE),
    ListCaseHistory(subject=_SUBJECT, range=_RANGE),
    ListDecisionHistory(community="c02", places=("c02", _BUILDING), range=_RANGE),
)
PART = HistoryPart(open=(_APPLICATION,))
ANSWERS = (
    HomeHistory(subject=_SUBJECT, part=HistoryPart(), addresses={_HOME: _NAME}),
    HomeDetails(
        path=(PlaceAbove(code=_HOME, tier=Tier.HOUSEHOLD, name=_NAME),), is_carer=True, doors=(_DOOR,)
    ),
)
