"""The events that cause no message, each with the reason. A test checks that none is missing."""

from contracts.dispatch import events as dispatch
from contracts.envelope import Payload
from contracts.governance import events as governance
from contracts.intake import events as intake
from contracts.intake.approval_events import ApprovalChanged
from contracts.intake.incident_events import IncidentTold
from contracts.notify import events as notify
from contracts.registry import events as registry

_DATA = "reference data: notify only remembers it"
_BY_THE_CASE = "the case takes a step by it, or stays as it is"
_OWN = "it is about messages that exist already"
SILENT: dict[type[Payload], str] = {
    registry.PlaceDefined: _DATA,
    registry.DepartmentDefined: _DATA,
    registry.CategoryDefined: _DATA,
    registry.AccountOpened: _DATA,
    registry.VacanciesChanged: _DATA,
    registry.LocalStaffChanged: "only intake can read it",
    registry.AccountSignedOut: "the phone may be somebody else's; its open pages say what has happened",
    registry.CalendarPublished: _DATA,
    registry.WorkingHoursDefined: _DATA,
    registry.RollAnswered: "the announcement of the vote tells those on the roll",
    registry.ReachChanged: "it says how people can be told, not what",
    registry.PersonDeleted: "notify deletes the person's messages, and nobody is left to tell",
    registry.PersonChanged: "each matter that names the person tells its own owner",
    registry.WatchAlarmUpdated: "intake notes it in the case, whose handlers are then told",
    registry.WatchEscalated: "it becomes a case with a danger to life, which is told of at once",
    registry.ReorganisationInForce: "it was published for comments, and the district announces its day",
    registry.RepresentativesElected: "the residents have elected them",
    registry.SupervisorsChanged: "registry tells those who join or leave by an event of its own",
    ApprovalChanged: "the applicant hears of the decision from its case",
    IncidentTold: "registry makes an announcement of it",
    intake.CaseSupported: "whoever joins a report has just done so",
    intake.CaseFollowingChanged: "whoever follows a case or stops has just done so",
    intake.CaseResultTimeRuled: "it asks nothing of anybody, and the case's page shows it",
    intake.CasePictureChanged: "the case's page says which photo is public",
    intake.CaseRedacted: "the department has its order already, and its open page shows the new text",
    intake.CaseCityDeadlineChanged: "the to-dos show it, and a reminder follows when it is near",
    intake.AlarmJoined: "the event of its case tells those who hold the alarm",
    intake.CaseAmended: "open pages show it",
    intake.CaseSplit: "both cases are told of by their own steps",
    dispatch.WorkOrderSigned: "the reporter hears that the work has started from the case",
    dispatch.WorkOrderCompleted: "everybody hears of the result from the case",
    dispatch.WorkOrderUrged: "the departments hear of the urging from the case",
    dispatch.WorkOrderSupervisionEnded: "it asks nothing of anybody, and the order's story has it",
    governance.ResolutionAdopted: _BY_THE_CASE,
    governance.ResolutionDeclined: _BY_THE_CASE,
    governance.ResolutionCertified: "it becomes a case, which is told of by its own steps",
    governance.RollRequested: "the announcement of the vote tells those on the roll",
    governance.CommitteeElected: "registry invites those who were elected",
    governance.ElectionResultChanged: "registry tells those who lead the handover",
    governance.MembersAppraised: "registry tells a member whose post it ends, and the district",
    governance.MemberRecalled: "registry tells the member and the district",
    governance.CourtyardChanged: "registry finds the people who live there, and they are told",
    governance.DecisionMoved: "open pages show it",
    notify.NoticesDue: _OWN,
    notify.DutyCalled: _OWN,
    notify.NoticesChosen: _OWN,
    notify.MessagesStored: _OWN,
}
