"""One fixed instance of every event."""

from datetime import date

from contracts.changes import Change, PersonStatus
from contracts.dispatch import events as dispatch
from contracts.envelope import Payload
from contracts.governance import events as governance
from contracts.governance.views.votes import About
from contracts.intake import events as figures
from contracts.intake import events as intake
from contracts.intake.approval_events import ApprovalChanged
from contracts.notify import events as notify
from contracts.procedures import UNRESTRICTED
from contracts.registry import events as registry
from contracts.vocabulary import (
    Card,
    CourtyardNews,
    DeliveryChannel,
    Kind,
    LawfulChannel,
    RefusalReason,
    Role,
    RollKind,
    SuspensionReason,
    Urgency,
)
from tests.contract.samples import (
    committee_elections,
    committees,
    community,
    incidents,
    organisation,
    updates,
)
from tests.contract.samples.common import (
    AT,
    CASE,
    DAY,
    ENTITLEMENT,
    EVIDENCE,
    HASH,
    ITEM,
    LATER,
    MASTER,
    MEETING,
    NUMBER,
    ORDER,
    PERSON,
    RESIDENT,
    RESOLUTION,
    RESULT,
    ROLL,
    VOTE,
    WORKER,
    an_id,
)
from tests.support.traits import traits_of

_PLACE = {"community": "c01", "grid": "c01-g03"}
_CATEGORY = {"category": "0202", "kind": Kind.COMPONENT, "urgency": Urgency.NORMAL}
_REPORTED = {
    "case_id": CASE,
    "number": NUMBER,
    **_PLACE,
    "cycle": 1,
    "reporter_id": RESIDENT,
    "at": AT,
    "restriction": UNRESTRICTED,
}
_CASE = {**_REPORTED, **_CATEGORY}
_ORDER = {
    "order_id": ORDER,
    "case_id": CASE,
    "number": NUMBER,
    "cycle": 1,
    "department": "CGJ",
    **_CATEGORY,
    **_PLACE,
    "at": AT,
    "restriction": UNRESTRICTED,
}
_ITEM = {"resolution_id": RESOLUTION, "item_id": ITEM, "meeting_id": MEETING, "case_id": CASE, "at": AT}

REGISTRY: tuple[Payload, ...] = (
    registry.PlaceDefined(
        code="c01",
        tier=registry.Tier.COMMUNITY,
        parent="140303",
        name_zh="桥头社区",
        name_en="Qiaotou",
        fictional=False,
        valid_from=DAY,
    ),
    registry.DepartmentDefined(
        code="YJJ", name_zh="应急管理局", name_en="Emergency management", former="AJJ"
    ),
    registry.CategoryDefined(
        traits=traits_of("0202"),
        groups=("02",),
        code="0202",
        parent="02",
        name_zh="路灯",
        name_en="Street lamp",
        kind=Kind.COMPONENT,
        department="CGJ",
        urgency=Urgency.NORMAL,
        limit="3wd",
        small=False,
        valid_from=DAY,
    ),
    registry.AccountOpened(
        account_id=WORKER, roles=(Role.GRID_WORKER,), community="c01", grid="c01-g03", department=None
    ),
    registry.VacanciesChanged(grids=("c01-g03", "unknown"), windows=("unknown",), units=("MZJ", "unknown")),
    registry.LocalStaffChanged(code="c01-g03", sealed_names="AAHdR0pXn1c0b2Zt4Yq8mJ3xk5v7QeLw9sUaTgHy"),
    registry.AccountSignedOut(account_id=RESIDENT),
    registry.PersonDeleted(person_id=RESIDENT),
    registry.PersonChanged(
        person_id=RESIDENT,
        change=Change.MOVE_IN_COMMUNITY,
        status=PersonStatus.RESIDENT,
        community="c02",
        grid="c02-g02",
    ),
    registry.CalendarPublished(
        year=2012,
        version="0f1e2d3c4b5a",
        provisional=False,
        holidays=(date(2012, 6, 22),),
        working_weekends=(date(2012, 9, 29),),
    ),
    registry.WorkingHoursDefined(hours="08:30-12:00,14:30-18:00"),
    registry.RollAnswered(
        roll_id=ROLL,
        chunk=1,
        chunks=1,
        entries=(
            registry.RollEntry(entitlement_id=ENTITLEMENT, electors=(RESIDENT,), area_hundredths_m2=6_825),
        ),
        count=1,
        area_hundredths_m2=6_825,
        root=HASH,
        as_of=DAY,
        at=AT,
    ),
    registry.AnnouncementTold(announcement_id=an_id(70), persons=(PERSON,), danger=True, over=False, at=AT),
    registry.ReachChanged(
        persons=(registry.Reach(person_id=RESIDENT, version=1, channels=(DeliveryChannel.SMS,)),)
    ),
)

INTAKE: tuple[Payload, ...] = (
    intake.CaseReported(**_CASE, channel="app", reported_by=Role.RESIDENT, occurred_at=AT, evidence=EVIDENCE),
    intake.CaseReporterAsked(**_CASE, due_at=LATER),
    intake.CaseProceeded(**_CASE, news="conclusion_corrected"),
    intake.CaseDepartmentAsked(**_CASE, relayed=True),
    intake.CasePartiesInformed(**_CASE, parties=(RESIDENT,), news=intake.PartyNews.MEETING),
    ApprovalChanged(case_id=CASE, sealed_approval="AAFzZWFsZWQ="),
    intake.CaseOutcomeAsked(**_CASE),
    intake.CaseReporterAnswered(**_CASE, evidence=EVIDENCE),
    intake.CaseCancelled(**_CASE, cause=intake.CancelCause.WITHDRAWN),
    intake.CaseMerged(**_CASE, master_id=MASTER),
    intake.CaseRestored(
        **_CASE, from_state="merged", ended=(intake.EndedSupport(case_id=MASTER, account_id=RESIDENT),)
    ),
    intake.CaseTriageResumed(**_CASE),
    intake.CaseTextAdded(**_CASE, state="in_progress", lead="CGJ"),
    intake.CaseCategoryCorrected(**_CASE, lead="ZJJ", co_handlers=("GDS",)),
    intake.CaseDangerConfirmed(**_CASE, lead="RQS", alerted=False),
    intake.CaseDangerStated(**_CASE, in_danger=True),
    intake.CaseDangerEscalated(**_CASE, to=()),
    intake.CaseRecordingUnheard(**_CASE),
    intake.CaseRecordingTranscribed(**_CASE, suspected=True),
    intake.CaseCityDeadlineChanged(**_CASE, city_due_at=LATER),
    intake.CaseCityReminded(
        **_CASE, city_due_at=LATER, passed=True, waits_for="clerk", lead="CGJ", co_handlers=("GDS",)
    ),
    intake.CaseDangerDismissed(**_CASE, lead=None, alerted=True),
    intake.CaseSplit(**_CASE, other_id=MASTER),
    intake.CaseRefused(**_CASE, reason=RefusalReason.IN_COURT, channel=LawfulChannel.COURT),
    intake.CaseReminded(**_CASE, state="answered", waits_for="grid_worker", card=Card.YELLOW, due_at=LATER),
    intake.CaseMoved(**_CASE, from_community="o01", from_grid="c01-g03"),
    intake.CasePlaceCorrected(**_CASE, from_grid="c01-g02"),
    intake.CaseSupported(**_CASE, supporter_id=RESIDENT),
    intake.CaseFollowingChanged(**_CASE, account_id=RESIDENT, follows=True),
    intake.CaseUrged(**_CASE, role="reporter", first_today=True, lead="CGJ"),
    intake.CaseHandlingChanged(**_CASE, lead="CGJ", written=True),
    intake.CaseResultTimeRuled(**_CASE, order_id=ORDER, answered_at=AT),
    intake.CasePictureChanged(**_CASE, released=True),
    intake.CaseConfidentialityChanged(**_CASE, lead="CGJ"),
    intake.CaseRedacted(**_CASE, lead="CGJ"),
    intake.CaseAbsenceNoted(**_CASE, news=intake.AbsenceNews.DIED, lead="MZJ", for_window=True),
    intake.CaseHandedOver(**_CASE, to=WORKER),
    intake.CaseSettled(
        **_CASE,
        closure=intake.Closure.SELF,
        channel="app",
        reported_by=Role.GRID_WORKER,
        occurred_at=AT,
        evidence=EVIDENCE,
    ),
    intake.CaseClassified(**_CASE, lead="CGJ", co_handlers=("GDS",), by=intake.Classifier.RULE),
    intake.CaseStarted(**_CASE, department="CGJ"),
    intake.CaseStopped(**_CASE, department="CGJ"),
    intake.CaseSuspended(**_CASE, department="CGJ", review_on=DAY),
    intake.CaseResumed(**_CASE, department="CGJ"),
    intake.CaseAnswered(**_CASE, department="CGJ"),
    intake.CaseChecked(**_CASE, checked_by=WORKER),
    intake.CaseReworked(**{**_CASE, "cycle": 2}, lead="CGJ", checked_by=WORKER),
    intake.CaseReopened(
        **{**_CASE, "cycle": 2}, cause=intake.ReopenCause.CONFERENCE, escalation=3, lead="ZJJ", due_on=DAY
    ),
    intake.CaseEscalated(**_CASE, escalation=3),
    intake.CaseClosed(**_CASE, closure=intake.Closure.SATISFIED, resolved=True, score=5),
    intake.CaseArchived(**_CASE, seal=HASH),
)

DISPATCH: tuple[Payload, ...] = (
    dispatch.WorkOrderOffered(**_ORDER, co_handlers=("GDS",), due_at=LATER),
    dispatch.WorkOrderOfferedAgain(**_ORDER, again=1),
    dispatch.WorkOrderSigned(**_ORDER),
    dispatch.WorkOrderReturned(**_ORDER, suggested="ZJJ"),
    dispatch.WorkOrderRecalled(**_ORDER),
    dispatch.WorkOrderExtensionAsked(**_ORDER, days=2),
    dispatch.WorkOrderExtended(**_ORDER, due_at=LATER),
    dispatch.WorkOrderCorrected(**_ORDER, due_at=LATER),
    dispatch.WorkOrderExtensionDenied(**_ORDER),
    dispatch.WorkOrderSuspensionAsked(**_ORDER, reason=SuspensionReason.SEASON),
    dispatch.WorkOrderSuspended(**_ORDER, review_on=DAY),
    dispatch.WorkOrderSuspensionDenied(**_ORDER),
    dispatch.WorkOrderResumed(**_ORDER, due_at=LATER),
    dispatch.WorkOrderPartCompleted(
        **_ORDER, party="GDS", result_id=RESULT, result_sha256=HASH, evidence=EVIDENCE
    ),
    dispatch.WorkOrderPartExcused(**_ORDER, party="GDS"),
    dispatch.WorkOrderUrged(**_ORDER),
    dispatch.WorkOrderProgressReported(**_ORDER, party="CGJ", urged=True, supervisor=an_id(72)),
    dispatch.WorkOrderSupervised(**_ORDER, due_on=DAY, co_handlers=("GDS",)),
    dispatch.WorkOrderSupervisionDue(
        **_ORDER, due_on=DAY, passed=True, supervisor=an_id(72), co_handlers=("GDS",)
    ),
    dispatch.WorkOrderSupervisionEnded(**_ORDER),
    dispatch.SupervisionChanged(
        **{name: _ORDER[name] for name in ("case_id", "number", "community", "grid", "at", "restriction")},
        change=dispatch.SupervisionChange.GIVEN,
        supervisor=an_id(72),
    ),
    dispatch.WorkOrderPassedDown(**_ORDER, passed_to="c12", taken_from="c13"),
    dispatch.WorkOrderDrafted(**_ORDER, party="CGJ", approvers=(an_id(72),)),
    dispatch.WorkOrderDraftSentBack(**_ORDER, to=an_id(72)),
    dispatch.WorkOrderAssigned(**_ORDER, party="CGJ", to=an_id(72)),
    dispatch.WorkOrderCardShown(**_ORDER, party="CGJ", card=Card.RED, due_at=LATER),
    dispatch.WorkOrderCompleted(
        **_ORDER,
        result_id=RESULT,
        result_sha256=HASH,
        evidence=EVIDENCE,
        handler_id=WORKER,
        contacted_at=LATER,
    ),
)

GOVERNANCE: tuple[Payload, ...] = (
    governance.ResolutionAdopted(**_ITEM, lead="ZJJ", due_on=DAY),
    governance.ResolutionDeclined(**_ITEM),
    governance.ResolutionCertified(
        resolution_id=RESOLUTION,
        meeting_id=MEETING,
        case_id=CASE,
        grid="c01-g03",
        category="0202",
        owner_id=WORKER,
        at=AT,
    ),
    governance.RollRequested(roll_id=ROLL, vote_id=VOTE, place="c01", kind=RollKind.OWNERS, as_of=DAY, at=AT),
    governance.VoteObjectionAnswered(
        vote_id=VOTE, objection_id=RESOLUTION, objector_id=RESIDENT, about=About.ROLL, upheld=True, at=AT
    ),
    governance.VoteNotCounted(vote_id=VOTE, community="c01", closed_at=AT, at=LATER),
    governance.VoteAnnounced(vote_id=VOTE, roll_id=ROLL, at=AT),
    governance.VoteNoticeCorrected(vote_id=VOTE, roll_id=ROLL, at=AT),
    governance.VoteNoticeVoided(vote_id=VOTE, roll_id=ROLL, at=AT),
    governance.VoteVoided(vote_id=VOTE, roll_id=ROLL, at=AT),
    governance.VoteResultPublished(vote_id=VOTE, roll_id=ROLL, at=AT),
    governance.TopicAdvanced(topic_id=VOTE, news=governance.TopicNews.ADMITTED, persons=(CASE,), at=AT),
    governance.CourtyardChanged(matter_id=VOTE, news=CourtyardNews.ASKED, places=("c01-g03",), at=AT),
    registry.RollCallStarted(canvass_id=CASE, workers=(VOTE,), communities=("c01",), at=AT, covers_area=True),
    registry.RollCallReminded(canvass_id=CASE, workers=(VOTE,), communities=("c01",), overdue=True, at=AT),
    registry.CourtyardTold(matter_id=VOTE, news=CourtyardNews.ASKED, persons=(CASE,), at=AT),
    governance.TaskChanged(
        task_id=VOTE, news=governance.TaskNews.DONE, community="c01", department="CGJ", by=CASE, at=AT
    ),
    governance.MeetingChanged(
        meeting_id=VOTE, news=governance.MeetingNews.CONVENED, communities=("c01",), at=AT
    ),
    governance.DecisionMoved(decision_id=VOTE, community="c01", at=AT),
)

NOTIFY: tuple[Payload, ...] = (
    notify.DutyCalled(call_id=CASE, unit="CGJ", number="140303-20120618-000123", at=AT),
    notify.NoticesChosen(person_id=PERSON, channels=(DeliveryChannel.SMS,)),
    notify.MessagesStored(recipients=(PERSON,)),
    notify.NoticesDue(
        notices=(
            notify.Notice(
                notice_id=ENTITLEMENT,
                person_id=RESIDENT,
                template="case.answered",
                channels=(DeliveryChannel.WECHAT, DeliveryChannel.SMS),
                number=NUMBER,
                text_zh="责任部门已处理您反映的问题。",
                text_en="The department has dealt with your case.",
                path=f"/cases/{CASE}",
                mandatory=True,
            ),
        )
    ),
)

_WEEK = figures.WeekSummed(monday=AT.date(), reported=44, closed=41, open=35, late=2, at=LATER)

EVENTS = (
    *REGISTRY,
    *community.EVENTS,
    *updates.EVENTS,
    *committees.EVENTS,
    *organisation.EVENTS,
    *INTAKE,
    _WEEK,
    intake.CaseAmended(
        **{name: _ORDER[name] for name in ("case_id", "community", "grid", "at", "restriction")}
    ),
    intake.AlarmJoined(commitment_id=CASE, case_id=CASE, unused_id=CASE),
    incidents.CHANGED,
    incidents.HELP_REQUESTED,
    incidents.ABSORBED,
    *DISPATCH,
    *GOVERNANCE,
    *committee_elections.EVENTS,
    *NOTIFY,
)
