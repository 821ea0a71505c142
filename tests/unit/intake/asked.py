"""The commands and facts of the whole life-cycle, each as it is usually asked."""

from datetime import timedelta
from typing import Any

from contracts.governance.events import ResolutionCertified
from contracts.intake.commands import cases as intake
from contracts.intake.commands import corrections
from contracts.intake.commands.danger import ConfirmDanger, DismissDanger
from contracts.intake.views.cases import Channel
from contracts.vocabulary import LawfulChannel, RefusalReason
from tests.unit.intake.builders import GRID, LAMP_POST, NOW, RUBBISH, a_photo, an_id

QUESTION = "请说明是哪一盏路灯，附近有什么标志？"
ANSWER = "三号楼东侧第二盏，旁边是公交站。"
REASON = "路灯还是不亮，没有人来修过。"


def asked[C](kind: type[C], given: dict[str, Any], fields: dict[str, Any]) -> C:
    common = {"command_id": an_id(kind.__name__), "case_id": an_id("case")}
    return kind(**(common | given | fields))


def a_withdrawal(**fields: Any) -> intake.WithdrawCase:
    return asked(intake.WithdrawCase, {}, fields)


def a_question(**fields: Any) -> intake.AskReporter:
    return asked(intake.AskReporter, {"question": QUESTION}, fields)


def a_department_question(**fields: Any) -> intake.AskByDepartment:
    return asked(intake.AskByDepartment, {"question": QUESTION}, fields)


def an_answer(**fields: Any) -> intake.AnswerQuestion:
    return asked(intake.AnswerQuestion, {"text": ANSWER}, fields)


def more_evidence(**fields: Any) -> intake.AddEvidence:
    return asked(intake.AddEvidence, {"evidence": (a_photo("more"),)}, fields)


def a_correction(**fields: Any) -> intake.CorrectPlace:
    return asked(intake.CorrectPlace, {"reason": REASON, "address": "桥头街 18 号"}, fields)


def an_addition(**fields: Any) -> corrections.AddText:
    return asked(corrections.AddText, {"text": ANSWER}, fields)


def a_corrected_rating(**fields: Any) -> corrections.CorrectRating:
    return asked(corrections.CorrectRating, {"resolved": True, "score": 3}, fields)


def a_corrected_result(**fields: Any) -> corrections.CorrectResult:
    return asked(corrections.CorrectResult, {"text": "更换的是电缆。"}, fields)


def a_removal(**fields: Any) -> corrections.RemoveEvidence:
    return asked(corrections.RemoveEvidence, {"media": an_id("photo")}, fields)


def another_category(**fields: Any) -> corrections.CorrectCategory:
    return asked(corrections.CorrectCategory, {"category": RUBBISH.code, "reason": REASON}, fields)


def with_reason[C](kind: type[C], **fields: Any) -> C:
    return asked(kind, {"reason": REASON}, fields)


def a_support(**fields: Any) -> intake.SupportCase:
    return asked(intake.SupportCase, {}, fields)


def a_merging(**fields: Any) -> intake.MergeCase:
    return asked(intake.MergeCase, {"master_id": an_id("master")}, fields)


def a_confirmation(**fields: Any) -> ConfirmDanger:
    return asked(ConfirmDanger, {}, fields)


def a_dismissal(**fields: Any) -> DismissDanger:
    return asked(DismissDanger, {}, fields)


def a_split(**fields: Any) -> intake.SplitCase:
    given = {"second_id": an_id("second"), "text": "另外小区南门的井盖也坏了，走路会踩空。"}
    return asked(intake.SplitCase, given, fields)


def a_refusal(**fields: Any) -> intake.RefuseCase:
    given = {"reason": RefusalReason.IN_COURT, "channel": LawfulChannel.COURT}
    return asked(intake.RefuseCase, given, fields)


def a_failed_check(**fields: Any) -> intake.FailCheck:
    given = {"reason": REASON, "evidence": (a_photo("still dark"),), "point": LAMP_POST}
    return asked(intake.FailCheck, given, fields)


def an_attempt(**fields: Any) -> intake.RecordAttempt:
    return asked(intake.RecordAttempt, {"channel": Channel.PHONE, "at": NOW}, fields)


def an_unreachable(**fields: Any) -> intake.RecordUnreachable:
    return asked(intake.RecordUnreachable, {}, fields)


def a_reopening(**fields: Any) -> intake.ReopenCase:
    return asked(intake.ReopenCase, {"reason": REASON}, fields)


def a_settlement(**fields: Any) -> intake.SettleOnSpot:
    given = {
        "grid": GRID.code,
        "category": RUBBISH.code,
        "text": "楼道口堆放的垃圾已当场清理干净。",
        "occurred_at": NOW - timedelta(hours=1),
        "before": (a_photo("before"),),
        "after": (a_photo("after"),),
        "confirmed": True,
    }
    return asked(intake.SettleOnSpot, given, fields)


def a_certification(**fields: Any) -> ResolutionCertified:
    given = {
        "resolution_id": an_id("resolution"),
        "meeting_id": an_id("meeting"),
        "case_id": an_id("case"),
        "grid": GRID.code,
        "category": "0202",
        "owner_id": an_id("dispatcher"),
        "at": NOW,
    }
    return ResolutionCertified(**(given | fields))
