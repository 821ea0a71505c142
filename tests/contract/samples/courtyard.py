"""One fixed instance of everything that is asked of consultations and small hearings."""

from typing import Any

from contracts.governance import queries
from contracts.governance.commands import courtyard
from contracts.registry.queries.reference import LocatePlaces, NamePlaces
from contracts.registry.views.reference import PlacePath
from tests.contract.samples.civic import ACTION
from tests.contract.samples.common import COMMAND, LATER, an_id

CONSULTATION, HEARING = an_id(91), an_id(92)
_ASKED: dict[str, Any] = {"command_id": COMMAND, "consultation_id": CONSULTATION}
_HEARD: dict[str, Any] = {"command_id": COMMAND, "small_hearing_id": HEARING}
_QUESTION: dict[str, Any] = {"title": "空地做什么用", "closes_at": LATER}
_NOTICE: dict[str, Any] = {"title": "院里养鸡的事", "held_at": LATER, "venue": "1号楼前"}
_GRID = PlacePath(code="c01-g03", tier="grid", name_zh="三格", name_en="3", grid="c01-g03", within=("c01",))

COMMANDS = (
    courtyard.OpenConsultation(
        **_ASKED, **_QUESTION, places=("c01-g03",), options=("种花", "晾衣"), found_places=(_GRID,)
    ),
    courtyard.AnswerConsultation(**_ASKED, option=0),
    courtyard.EnterDoorAnswer(**_ASKED, household="c01-g03-b01-d1-h101", option=1),
    courtyard.CorrectConsultation(**_ASKED, **_QUESTION, reason="延长两天"),
    courtyard.CancelConsultation(**_ASKED, reason="选错了楼"),
    courtyard.AnnounceSmallHearing(**_HEARD, **_NOTICE, places=("c01-g03",), found_places=(_GRID,)),
    courtyard.CorrectSmallHearing(**_HEARD, **_NOTICE, reason="有雨"),
    courtyard.RecordSmallHearing(**_HEARD, attended=14, heard="鸡叫扰民", actions=(ACTION,)),
    courtyard.CancelSmallHearing(**_HEARD, reason="已自行说好"),
)
QUERIES = (
    LocatePlaces(codes=("c01-g03",)),
    NamePlaces(codes=("c01-g03",)),
    queries.ListConsultations(community="c01", cursor="abc", limit=5),
    queries.GetConsultation(consultation_id=CONSULTATION),
    queries.ListConsultationAnswers(consultation_id=CONSULTATION),
    queries.ListSmallHearings(community="c01", cursor="abc", limit=5),
    queries.GetSmallHearing(small_hearing_id=HEARING),
)
