"""One fixed instance of each message about the grid worker's round."""

from contracts.registry.commands.rounds import (
    CorrectEntry,
    CorrectErrand,
    EndCommitment,
    FinishErrand,
    HandInErrand,
    PlanVisits,
    TakeErrand,
    WithdrawEntry,
    WriteEntry,
    WriteEntryOfCase,
)
from contracts.registry.queries.rounds import GetErrand, GetRound, ListDoorsteps, ListEntries, ListErrands
from contracts.registry.views.rounds import (
    CommitmentKind,
    CommitmentReceipt,
    CommitmentState,
    CommitmentView,
    DayWritten,
    DiaryEntryView,
    DiaryPage,
    DiaryReceipt,
    Doorstep,
    Doorsteps,
    Errand,
    ErrandPage,
    ErrandVersionView,
    ErrandView,
    Met,
    Round,
)
from contracts.vocabulary import Name
from tests.contract.samples.common import AT, CASE, COMMAND, DAY, LATER, MASTER, ORDER

_HOME, _ADDRESS = "c02-g01-s01-d1-h101", Name(zh="四矿小区1号楼1单元101", en="Sikuang 1-1-101")
_HEARD = "膝盖不好，下楼买药不方便。"
_ERRAND = Errand(
    scope="代为提交申请，代领证件",
    deputy="李晓明",
    originals=("身份证",),
    copies=("病历",),
    office="区残联窗口",
)
_FINISHED = ErrandView(
    commitment_id=ORDER,
    state=CommitmentState.KEPT,
    household=_HOME,
    address=_ADDRESS,
    principal=None,
    agent="桥头第一网格网格员",
    about="补办残疾人证",
    due_on=DAY,
    errand=_ERRAND,
    lapsed=False,
    taken_at=AT,
    ended_at=LATER,
    reason=None,
    earlier=(
        ErrandVersionView(
            address=_ADDRESS,
            principal=None,
            about="补办老年证",
            due_on=DAY,
            errand=_ERRAND,
            corrected_at=AT,
            corrected_by="桥头第一网格网格员",
        ),
    ),
)
COMMANDS = (
    PlanVisits(
        command_id=COMMAND,
        commitment_id=ORDER,
        household=_HOME,
        every_days=30,
        about="独居，腿脚不便；本人同意每月走访",
        first_on=DAY,
    ),
    TakeErrand(
        command_id=COMMAND,
        commitment_id=ORDER,
        household=_HOME,
        about="补办残疾人证",
        scope=_ERRAND.scope,
        until=DAY,
        deputy=_ERRAND.deputy,
        signed=True,
        originals=_ERRAND.originals,
        copies=_ERRAND.copies,
    ),
    CorrectErrand(
        command_id=COMMAND, commitment_id=ORDER, person_id=MASTER, about="补办残疾人证", signed=True
    ),
    HandInErrand(command_id=COMMAND, commitment_id=ORDER, office="区残联窗口"),
    FinishErrand(command_id=COMMAND, commitment_id=ORDER, signed=True),
    EndCommitment(command_id=COMMAND, commitment_id=ORDER, reason="已搬到女儿家"),
    WriteEntry(
        command_id=COMMAND,
        entry_id=MASTER,
        heard=_HEARD,
        household=_HOME,
        met=Met.SPOKE,
        promise="周五带药上门",
        promise_by=DAY,
        keeps=ORDER,
        done_at=AT,
    ),
    WriteEntryOfCase(command_id=COMMAND, entry_id=MASTER, heard=_HEARD, household=_HOME, case_id=CASE),
    CorrectEntry(command_id=COMMAND, entry_id=MASTER, heard=_HEARD),
    WithdrawEntry(command_id=COMMAND, entry_id=MASTER, reason="同一次走访记了两遍"),
)
QUERIES = (
    GetRound(),
    ListDoorsteps(),
    ListErrands(household=_HOME, cursor="WzFd", limit=5),
    GetErrand(commitment_id=ORDER),
    ListEntries(household=_HOME, case_id=CASE, since=DAY, cursor="WzFd", limit=5, withdrawn=False),
)
ANSWERS = (
    CommitmentReceipt(commitment_id=ORDER, state=CommitmentState.OPEN, due_on=DAY),
    DiaryReceipt(entry_id=MASTER),
    _FINISHED,
    ErrandPage(items=(_FINISHED,), next_cursor="WzFd"),
    Round(
        today=DAY,
        items=(
            CommitmentView(
                commitment_id=ORDER,
                kind=CommitmentKind.VISIT,
                state=CommitmentState.OPEN,
                household=_HOME,
                address=_ADDRESS,
                about="独居，腿脚不便",
                due_on=DAY,
                every_days=30,
                seen_on=DAY,
                errand=_ERRAND,
            ),
        ),
        written=DayWritten(entries=3, visits=2, kept=1, cases=1),
    ),
    Doorsteps(
        items=(Doorstep(code=_HOME, name_zh=_ADDRESS.zh, name_en=_ADDRESS.en, grid="c02-g01", visits=ORDER),)
    ),
    DiaryPage(
        items=(
            DiaryEntryView(
                entry_id=MASTER,
                at=AT,
                by="桥头第一网格网格员",
                household=_HOME,
                address=_ADDRESS,
                met=Met.SPOKE,
                heard=_HEARD,
                promise="周五带药上门",
                promise_by=DAY,
                case_id=CASE,
                corrected_at=LATER,
            ),
        ),
        next_cursor="WzFd",
    ),
)
