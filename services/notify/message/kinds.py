"""The table of which messages are also delivered outside the app. Pure.

A message is mandatory if its recipient must act in time or would lose something by missing it. Optional
messages can be switched off. All others appear only in the app.
"""

from enum import StrEnum

from services.notify.texts.community import CommunityTemplate
from services.notify.texts.keys import AnyTemplate
from services.notify.texts.matters import MatterTemplate
from services.notify.texts.templates import Template
from services.notify.texts.votes import VoteTemplate


class Kind(StrEnum):
    """The importance of a message, which decides how it is delivered."""

    URGENT = "urgent"  # mandatory, at once, and also at night
    MANDATORY = "mandatory"
    OPTIONAL = "optional"


KINDS: dict[AnyTemplate, Kind] = {
    Template.DANGER: Kind.URGENT,
    Template.DANGER_ORDER: Kind.URGENT,
    Template.DANGER_ESCALATED: Kind.URGENT,
    Template.RESCUE_CALLED_OFF: Kind.URGENT,
    Template.TO_HEAR_NOW: Kind.URGENT,
    Template.STILL_UNHEARD: Kind.URGENT,
    CommunityTemplate.WATCH_MISSED: Kind.URGENT,
    CommunityTemplate.WATCH_WORKER: Kind.URGENT,
    CommunityTemplate.WARNED: Kind.URGENT,
    CommunityTemplate.DANGER_OVER: Kind.URGENT,
    CommunityTemplate.ANNOUNCED: Kind.MANDATORY,
    CommunityTemplate.OVER: Kind.MANDATORY,
    CommunityTemplate.WATCH_ENDED: Kind.MANDATORY,
    CommunityTemplate.WATCH_DELETED: Kind.MANDATORY,
    CommunityTemplate.WATCH_ABSENCE: Kind.MANDATORY,
    CommunityTemplate.WATCH_NEIGHBOUR_LEFT: Kind.MANDATORY,
    CommunityTemplate.WATCH_OVER: Kind.MANDATORY,
    Template.TO_HEAR: Kind.MANDATORY,
    Template.ASKED: Kind.MANDATORY,
    Template.PAPERS_MISSING: Kind.MANDATORY,
    Template.OUTCOME_ASKED: Kind.MANDATORY,
    Template.ASKED_BY_DEPARTMENT: Kind.MANDATORY,
    Template.NOT_ANSWERED: Kind.MANDATORY,
    Template.REFUSED: Kind.MANDATORY,
    Template.ORDER_OFFERED: Kind.MANDATORY,
    Template.PART_OFFERED: Kind.MANDATORY,
    Template.ORDER_OFFERED_AGAIN: Kind.MANDATORY,
    Template.ORDER_RECALLED: Kind.MANDATORY,
    Template.ORDER_CORRECTED: Kind.MANDATORY,
    Template.ORDER_OVERDUE: Kind.MANDATORY,
    Template.ORDER_RELEASED: Kind.MANDATORY,
    Template.PERSON_DIED: Kind.MANDATORY,
    Template.PERSON_LEFT: Kind.MANDATORY,
    Template.PERSON_RETURNED: Kind.MANDATORY,
    Template.MEDIATOR_LEFT: Kind.MANDATORY,
    VoteTemplate.ANNOUNCED: Kind.MANDATORY,
    VoteTemplate.NOTICE_CORRECTED: Kind.MANDATORY,
    VoteTemplate.NOTICE_VOIDED: Kind.MANDATORY,
    VoteTemplate.VOIDED: Kind.MANDATORY,
    VoteTemplate.ROLL_OBJECTION_UPHELD: Kind.MANDATORY,
    VoteTemplate.ROLL_OBJECTION_DISMISSED: Kind.MANDATORY,
    VoteTemplate.RESULT_OBJECTION_UPHELD: Kind.MANDATORY,
    VoteTemplate.RESULT_OBJECTION_DISMISSED: Kind.MANDATORY,
    VoteTemplate.COMPLAINT_UPHELD: Kind.MANDATORY,
    VoteTemplate.COMPLAINT_DISMISSED: Kind.MANDATORY,
    **{each: Kind.MANDATORY for each in MatterTemplate if each.startswith("election.")},
    Template.MOVED_WITH_BUILDING: Kind.OPTIONAL,
    Template.MOVED_WITH_APPLICANT: Kind.OPTIONAL,
    Template.PROCEEDED: Kind.OPTIONAL,
    Template.ANSWERED: Kind.OPTIONAL,
    Template.CHECKED: Kind.OPTIONAL,
    Template.CLOSED: Kind.OPTIONAL,
    Template.REOPENED: Kind.OPTIONAL,
    Template.ESCALATED: Kind.OPTIONAL,
    Template.EXTENDED: Kind.OPTIONAL,
    Template.SUSPENDED: Kind.OPTIONAL,
    Template.MERGED: Kind.OPTIONAL,
    Template.QUESTION_ANSWERED: Kind.OPTIONAL,
    Template.QUESTION_TO_RELAY: Kind.OPTIONAL,
    Template.ANSWER_TO_RELAY: Kind.OPTIONAL,
    Template.ORDER_DUE_SOON: Kind.OPTIONAL,
    Template.ORDER_EXTENDED: Kind.OPTIONAL,
    Template.ORDER_TEXT_ADDED: Kind.OPTIONAL,
    Template.ORDER_URGED_BY_INSPECTOR: Kind.OPTIONAL,
    Template.ORDER_URGED: Kind.OPTIONAL,
    Template.ORDER_ASSIGNED: Kind.OPTIONAL,
    Template.ORDER_SUPERVISED: Kind.OPTIONAL,
    Template.SUPERVISED_CASE_OVERDUE: Kind.OPTIONAL,
    Template.CENTRE_SUPERVISED: Kind.OPTIONAL,
    Template.CENTRE_SUPERVISION_DUE_SOON: Kind.OPTIONAL,
    Template.CENTRE_SUPERVISION_OVERDUE: Kind.OPTIONAL,
    Template.SUPERVISED_CASE_MERGED: Kind.OPTIONAL,
    Template.SUPERVISED_CASE_DROPPED: Kind.OPTIONAL,
    Template.SUPERVISED_CASE_CLOSED: Kind.OPTIONAL,
    Template.SUPERVISION_OVERDUE: Kind.OPTIONAL,
    Template.SUPERVISION_DUE_SOON: Kind.OPTIONAL,
    Template.ORDER_URGED_BY_CENTRE: Kind.OPTIONAL,
    Template.RESTORED: Kind.OPTIONAL,
    Template.EXTENSION_DENIED: Kind.OPTIONAL,
    Template.ORDER_SUSPENDED: Kind.OPTIONAL,
    Template.SUSPENSION_DENIED: Kind.OPTIONAL,
    Template.ORDER_RESUMED: Kind.OPTIONAL,
    Template.PART_EXCUSED: Kind.OPTIONAL,
    CommunityTemplate.WEEK: Kind.OPTIONAL,
    VoteTemplate.RESULT_PUBLISHED: Kind.OPTIONAL,
    **{each: Kind.OPTIONAL for each in MatterTemplate if each.startswith(("topic.", "courtyard."))},
    **{each: Kind.MANDATORY for each in MatterTemplate if each.startswith("committee.")},
    **{
        each: Kind.MANDATORY for each in MatterTemplate if each.endswith((".person_departed", ".person_back"))
    },
    MatterTemplate.INCIDENT_PROPOSED: Kind.URGENT,
    MatterTemplate.INCIDENT_ESTIMATE_PASSED: Kind.URGENT,
    MatterTemplate.ROLL_CALL_STARTED: Kind.URGENT,
    MatterTemplate.INCIDENT_PLANNED: Kind.MANDATORY,
    MatterTemplate.INCIDENT_OPENED: Kind.MANDATORY,
    MatterTemplate.INCIDENT_ANSWERED: Kind.MANDATORY,
    MatterTemplate.INCIDENT_UPDATED: Kind.OPTIONAL,
    MatterTemplate.INCIDENT_ENDED: Kind.OPTIONAL,
    MatterTemplate.INCIDENT_DISMISSED: Kind.OPTIONAL,
    MatterTemplate.TASK_GIVEN: Kind.MANDATORY,
    MatterTemplate.TASK_REOPENED: Kind.MANDATORY,
    MatterTemplate.TASK_DISPUTED: Kind.MANDATORY,
    MatterTemplate.TASK_RETRACTED: Kind.OPTIONAL,
    MatterTemplate.TASK_RULED: Kind.MANDATORY,
    MatterTemplate.TASK_RELEASED: Kind.OPTIONAL,
    MatterTemplate.TASK_DONE: Kind.OPTIONAL,
    MatterTemplate.MEETING_CONVENED: Kind.MANDATORY,
    MatterTemplate.MEETING_CORRECTED: Kind.MANDATORY,
    MatterTemplate.MEETING_CALLED_OFF: Kind.MANDATORY,
    MatterTemplate.MEETING_CLOSED: Kind.OPTIONAL,
    MatterTemplate.MEDIATION_MEETING: Kind.OPTIONAL,
    MatterTemplate.MEDIATION_AGREEMENT: Kind.OPTIONAL,
}

# They say that a life may be in danger.
DANGERS = frozenset(
    {Template.REPORTED_DANGER, *(each for each, kind in KINDS.items() if kind is Kind.URGENT)}
    - {
        CommunityTemplate.DANGER_OVER,
        MatterTemplate.INCIDENT_PROPOSED,
        MatterTemplate.ROLL_CALL_STARTED,
        MatterTemplate.INCIDENT_ESTIMATE_PASSED,
        Template.RESCUE_CALLED_OFF,
        Template.TO_HEAR_NOW,
        Template.STILL_UNHEARD,
    }
)

_BY_THEMSELVES = "the recipient has just done this"
_AT_WORK = "the recipient finds it in the work list"
_STEP = "a step on the way, and the next message says more"
_JOINED = "the recipient has only joined somebody else's report"
STAYS: dict[AnyTemplate, str] = {
    Template.REPORTED: _BY_THEMSELVES,
    Template.REPORTED_DANGER: _BY_THEMSELVES,
    Template.NO_DANGER: _AT_WORK,
    Template.WITHDRAWN: _BY_THEMSELVES,
    Template.SETTLED: _BY_THEMSELVES,
    Template.CLASSIFIED: _STEP,
    Template.CATEGORY_CORRECTED: _STEP,
    Template.STARTED: _STEP,
    Template.STOPPED: _STEP,
    Template.RESUMED: _STEP,
    Template.REWORKED: _STEP,
    Template.ARCHIVED: "the case was closed before, and nothing changes for the reporter",
    Template.SUPPORTED_MERGED: _JOINED,
    Template.SUPPORTED_REOPENED: _JOINED,
    Template.SUPPORTED_ANSWERED: _JOINED,
    Template.SUPPORTED_ENDED: _JOINED,
    Template.SUPPORTED_CLOSED: _JOINED,
    Template.TO_CLASSIFY: _AT_WORK,
    Template.BACK_IN_TRIAGE: _AT_WORK,
    Template.TEXT_ADDED: _AT_WORK,
    Template.URGED: _AT_WORK,
    Template.URGED_BY_INSPECTOR: _AT_WORK,
    Template.CENTRE_PROGRESS: _AT_WORK,
    Template.PROGRESS_REPORTED: _AT_WORK,
    Template.COMPLAINT: _AT_WORK,
    Template.TO_REDACT: _AT_WORK,
    Template.TO_RELEASE: _AT_WORK,
    Template.TO_CHECK: _AT_WORK,
    Template.PAPERS_TO_CHECK: _AT_WORK,
    Template.TO_VISIT: _AT_WORK,
    Template.TO_CONFERENCE: _AT_WORK,
    Template.TO_ARCHIVE: _AT_WORK,
    Template.REOPENED_IN_GRID: _AT_WORK,
    Template.MOVED_TO_GRID: _AT_WORK,
    Template.CLOSED_IN_GRID: _AT_WORK,
    Template.HANDED_OVER: _AT_WORK,
    Template.REPORTER_ANSWERED: _AT_WORK,
    Template.NOTICE_DUE: _AT_WORK,
    Template.DUE_SOON: _AT_WORK,
    Template.OVERDUE: _AT_WORK,
    Template.OVERDUE_ELSEWHERE: _AT_WORK,
    Template.ORDER_RETURNED: _AT_WORK,
    Template.ORDER_REDIRECTED: _AT_WORK,
    Template.ORDER_NOT_SIGNED: _AT_WORK,
    Template.EXTENSION_ASKED: _AT_WORK,
    Template.SUSPENSION_ASKED: _AT_WORK,
    Template.PART_COMPLETED: _AT_WORK,
    Template.ORDER_OVERDUE_ELSEWHERE: _AT_WORK,
    **{each: _AT_WORK for each in CommunityTemplate if each.startswith("update.")},
    VoteTemplate.NOT_COUNTED: _AT_WORK,
    MatterTemplate.MEETING_REPLIED: _AT_WORK,
}
