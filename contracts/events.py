"""Every event of every service. A released event is never changed; a change needs a new version."""

from contracts.dispatch import events as dispatch
from contracts.envelope import Payload
from contracts.governance import events as governance
from contracts.intake import events as intake
from contracts.intake.approval_events import ApprovalChanged
from contracts.intake.incident_events import HelpRequested, IncidentChanged, IncidentTold
from contracts.notify import events as notify
from contracts.registry import events as registry

ALL: tuple[type[Payload], ...] = (
    *registry.ALL,
    *intake.ALL,
    intake.AlarmJoined,
    intake.CaseAmended,
    intake.WeekSummed,
    IncidentChanged,
    IncidentTold,
    HelpRequested,
    ApprovalChanged,
    *dispatch.ALL,
    *governance.ALL,
    *notify.ALL,
)
