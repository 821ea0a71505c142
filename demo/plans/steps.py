"""The steps of the closed loop as actions of a planned case. Pure."""

from datetime import date, timedelta
from typing import Any

from contracts.vocabulary import LawfulChannel, RefusalReason, SuspensionReason
from demo.plans import texts
from demo.plans.case_builder import ARCHIVIST, DISPATCHER, CaseBuilder
from demo.plans.planned_case import ActionKind

_SCORES, _SCORE_WEIGHTS = (5, 4, 3, 2), (64, 28, 6, 2)
_RESOLVED_FROM = 3
_SEEN_MINUTES_BEFORE = (5, 180)
_REFUSALS = (
    (RefusalReason.IN_COURT, LawfulChannel.COURT),
    (RefusalReason.OTHER_DISTRICT, LawfulChannel.HOTLINE_12345),
    (RefusalReason.NOT_PUBLIC, LawfulChannel.LEGAL_AID),
    (RefusalReason.IN_ARBITRATION, LawfulChannel.ARBITRATION),
)

# 上报, 分类


def report(case: CaseBuilder) -> None:
    """上报: the case is reported, with a photo if the grid worker can take one."""
    details, matter = case.details, case.matter
    categorised = {"category": matter.code} if details.categorised else {}
    body = (
        _build_report_body(case)
        | categorised
        | {"channel": details.channel, "anonymous": details.anonymous, "separate": True}
    )
    evidence = (f"{matter.picture}-before",) if matter.visible and details.by_worker else ()
    case.add(ActionKind.REPORT, details.reporter, body=body, evidence=evidence)
    case.start_limit()


def settle_on_spot(case: CaseBuilder) -> None:
    """当场解决: the grid worker reports and settles a small matter at once."""
    picture = case.matter.picture
    body = _build_report_body(case) | {"category": case.matter.code, "confirmed": True}
    evidence_before, after = (f"{picture}-before",), (f"{picture}-after1",)
    case.add(ActionKind.SPOT, case.details.worker, body=body, evidence_before=evidence_before, evidence=after)


def mediate_at_door(case: CaseBuilder, terms: str) -> None:
    """当场调解: the grid worker records a quarrel with its oral agreement."""
    body = _build_report_body(case) | {"category": case.matter.code, "violence": False, "terms": terms}
    case.add(ActionKind.MEDIATE_AT_DOOR, case.details.worker, body=body)


def classify(case: CaseBuilder, *co_handlers: str) -> None:
    """分类 by the dispatcher, where the reporter has named no category."""
    case.wait()
    body = {"category": case.matter.code, "lead": None, "co_handlers": list(co_handlers)}
    case.add(ActionKind.CLASSIFY, DISPATCHER, body=body)
    case.start_limit()


def ask(case: CaseBuilder) -> None:
    """请补充: the dispatcher asks the reporter for details."""
    case.wait()
    case.add(ActionKind.ASK, DISPATCHER, body={"question": case.choose(texts.QUESTION)})


def answer(case: CaseBuilder) -> None:
    """补充: the reporter answers."""
    case.wait()
    case.add(
        ActionKind.ANSWER, case.details.reporter, body={"text": case.choose(texts.ANSWER), "evidence": []}
    )


def withdraw(case: CaseBuilder) -> None:
    """撤回 by the reporter."""
    case.wait()
    case.add(ActionKind.WITHDRAW, case.details.reporter)


def refuse(case: CaseBuilder) -> None:
    """不予受理: the dispatcher refuses the report."""
    case.wait()
    reason, channel = case.rng.choice(_REFUSALS)
    case.add(ActionKind.REFUSE, DISPATCHER, body={"reason": reason.value, "channel": channel.value})


def merge(case: CaseBuilder, master: str) -> None:
    """并案 by the dispatcher; `master` is the key of the other case."""
    case.wait()
    case.add(ActionKind.MERGE, DISPATCHER, case=master)


# 处置


def sign(case: CaseBuilder) -> None:
    """签收: the department signs an urgent order at once, and others in the next working slot."""
    if not case.matter.urgent:
        case.wait_for_working_slots()
    case.add(ActionKind.SIGN, case.lead)


def return_(case: CaseBuilder, suggested: str) -> None:
    """退回: the department returns the order instead of signing for it."""
    case.wait_for_working_slots()
    body = {"text": case.choose(texts.RETURNED), "legal_basis": texts.LEGAL_BASIS, "suggested": suggested}
    case.add(ActionKind.RETURN, case.lead, body=body)


def recall(case: CaseBuilder) -> None:
    """收回: the dispatcher recalls the order."""
    case.wait_for_working_slots()
    case.add(ActionKind.RECALL, DISPATCHER, body={"reason": case.choose(texts.RECALLED)})


def redirect(case: CaseBuilder, department: str) -> None:
    """改派: another department gets a new order with the full time limit."""
    case.wait_for_working_slots()
    case.add(ActionKind.REDIRECT, DISPATCHER, body={"department": department})
    case.lead = department
    case.start_limit()


def ask_extension(case: CaseBuilder, days: int) -> None:
    """申请延期: the department requests an extension."""
    case.wait_for_working_slots()
    case.add(ActionKind.ASK_EXTENSION, case.lead, body={"days": days, "text": case.choose(texts.EXTENSION)})


def grant_extension(case: CaseBuilder, days: int) -> None:
    """准予延期: the dispatcher grants the extension."""
    case.wait_for_working_slots()
    case.add(ActionKind.GRANT_EXTENSION, DISPATCHER)
    case.extend_due(days)


def deny_extension(case: CaseBuilder) -> None:
    """不予延期: the dispatcher denies the extension."""
    case.wait_for_working_slots()
    case.add(ActionKind.DENY_EXTENSION, DISPATCHER, body={"reason": case.choose(texts.EXTENSION_DENIED)})


def ask_suspension(case: CaseBuilder, reason: SuspensionReason, until: date) -> None:
    """申请挂起: the department requests a suspension."""
    case.wait_for_working_slots()
    body = {"reason": reason.value, "review_on": until.isoformat()}
    case.add(ActionKind.ASK_SUSPENSION, case.lead, body=body)


def grant_suspension(case: CaseBuilder, until: date) -> None:
    """准予挂起: the dispatcher grants the suspension."""
    case.wait_for_working_slots()
    case.add(ActionKind.GRANT_SUSPENSION, DISPATCHER, body={"review_on": until.isoformat()})


def deny_suspension(case: CaseBuilder) -> None:
    """不予挂起: the dispatcher denies the suspension."""
    case.wait_for_working_slots()
    case.add(ActionKind.DENY_SUSPENSION, DISPATCHER, body={"reason": case.choose(texts.SUSPENSION_DENIED)})


def resume(case: CaseBuilder) -> None:
    """恢复: the dispatcher resumes the suspended order."""
    case.add(ActionKind.RESUME, DISPATCHER)


def complete_part(case: CaseBuilder, department: str) -> None:
    """协办办结: a co-handler completes its part."""
    case.wait_for_working_slots()
    case.add(
        ActionKind.COMPLETE_PART,
        department,
        body=_build_result_body(case, texts.PART_DONE),
        evidence=_list_result_evidence(case),
    )


def excuse_part(case: CaseBuilder, department: str) -> None:
    """协办免办: the dispatcher excuses a co-handler from its part."""
    case.wait_for_working_slots()
    body = {"department": department, "reason": case.choose(texts.EXCUSED)}
    case.add(ActionKind.EXCUSE_PART, DISPATCHER, body=body)


def complete(case: CaseBuilder) -> None:
    """办结: the lead department completes the order."""
    case.add(
        ActionKind.COMPLETE,
        case.lead,
        body=_build_result_body(case, f"{case.matter.result}，已向上报人说明。"),
        evidence=_list_result_evidence(case),
    )


# 反馈, 结案, 归档


def pass_check(case: CaseBuilder) -> None:
    """核查通过 by the procedure's verifier, also on holidays."""
    case.wait(1, 2)
    evidence = (f"{case.matter.picture}-after{case.cycle}",) if case.matter.visible else ()
    case.add(ActionKind.PASS_CHECK, case.details.verifier, body=_build_nearby_point(case), evidence=evidence)


def fail_check(case: CaseBuilder) -> None:
    """核查不通过: the check fails, and the department gets the order again; rework has half of the limit."""
    case.wait(1, 2)
    body = _build_nearby_point(case) | {"reason": case.choose(texts.CHECK_FAILED)}
    evidence = (f"{case.matter.picture}-still{case.cycle}",)
    case.add(ActionKind.FAIL_CHECK, case.details.verifier, body=body, evidence=evidence)
    case.start_next_cycle(case.matter.limit.halve() if case.matter.rules.reworks else case.matter.limit)


def record_failed_call(case: CaseBuilder) -> None:
    """未接通: the reporter does not answer a call."""
    case.add(ActionKind.ATTEMPT, case.details.caller, body={"channel": "phone", "at": case.now})


def record_unreachable(case: CaseBuilder) -> None:
    """三次未联系上: the reporter is recorded as unreachable after three calls."""
    case.add(ActionKind.UNREACHABLE, case.details.caller)


def record_satisfied(case: CaseBuilder) -> None:
    """回访满意: the reporter is satisfied at the return visit."""
    case.wait_for_working_slots(1, 4)
    score = case.rng.choices(_SCORES, _SCORE_WEIGHTS)[0]
    body = {"resolved": score >= _RESOLVED_FROM, "score": score, "channel": "phone"}
    case.add(ActionKind.SATISFIED, case.details.caller, body=body)


def record_dissatisfied(case: CaseBuilder) -> None:
    """回访不满意: another cycle begins, or, after the third time, the joint conference decides."""
    case.wait_for_working_slots(1, 4)
    body = {"reason": case.choose(texts.DISSATISFIED), "channel": "phone"}
    case.add(ActionKind.DISSATISFIED, case.details.caller, body=body)
    case.escalation += 1
    if case.escalation <= 2:  # noqa: PLR2004 - the third one is the conference's
        case.start_next_cycle(case.matter.limit)


def adopt(case: CaseBuilder, due_on: date) -> None:
    """联席会议决议: the joint conference sets the lead and a due date."""
    case.wait_for_working_slots(3, 10)
    body = {"lead": case.lead, "due_on": due_on.isoformat(), "text": texts.ADOPTED}
    case.add(ActionKind.ADOPT, DISPATCHER, body=body)
    case.start_next_cycle(case.matter.limit)
    case.set_due_on(due_on)


def decline(case: CaseBuilder) -> None:
    """联席会议不再办理: the joint conference decides to take no further action."""
    case.wait_for_working_slots(3, 10)
    case.add(ActionKind.DECLINE, DISPATCHER, body={"reason": texts.DECLINED})


def reopen(case: CaseBuilder, by: str) -> None:
    """重新办理 within fifteen days of closing."""
    case.wait(2, 10)
    case.add(ActionKind.REOPEN, by, body={"reason": case.choose(texts.REOPENED)})
    case.escalation += 1
    case.start_next_cycle(case.matter.limit)


def archive(case: CaseBuilder) -> None:
    """归档 by the archivist."""
    case.add(ActionKind.ARCHIVE, ARCHIVIST)


def _build_report_body(case: CaseBuilder) -> dict[str, Any]:
    details = case.details
    at = case.slots[case.slot].at - timedelta(minutes=case.rng.randint(*_SEEN_MINUTES_BEFORE))
    said = case.choose(case.matter.reports)
    if case.matter.calm and not details.categorised:
        # A danger is classified by its timer after five minutes, long before the dispatcher's next moment.
        said = case.matter.calm
    body = {
        "grid": details.grid,
        "text": f"{details.spot.building}: {said}。",
        "occurred_at": at.isoformat(),
        "address": details.spot.address,
    }
    return body | ({"point": details.spot.point} if case.matter.visible and details.by_worker else {})


def _build_nearby_point(case: CaseBuilder) -> dict[str, Any]:
    return {"point": case.details.spot.draw_nearby_point(case.rng)} if case.matter.visible else {}


def _build_result_body(case: CaseBuilder, text: str) -> dict[str, Any]:
    contact = {"at": case.now, "channel": "phone", "note": texts.TALKED}
    return {"text": text, "contact": contact}


def _list_result_evidence(case: CaseBuilder) -> tuple[str, ...]:
    return (f"{case.matter.picture}-done",) if case.matter.visible else ("signed-paper",)
