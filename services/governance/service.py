"""The governance service: community decisions 议事, the joint conference and community funds."""

from chassis.entrypoints.service import build_service
from services.feature import CHASSIS
from services.governance.assembly.feature import ASSEMBLIES
from services.governance.community_report.feature import COMMUNITY_REPORTS
from services.governance.consultation.feature import CONSULTATIONS
from services.governance.decided_work.feature import DECIDED_WORK
from services.governance.departures.feature import DEPARTURES
from services.governance.election.feature import ELECTIONS
from services.governance.feature import GENERAL
from services.governance.funds.feature import FUNDS
from services.governance.hearing.feature import HEARINGS
from services.governance.history.feature import HISTORY
from services.governance.meeting.feature import MEETINGS
from services.governance.reference.feature import REFERENCE
from services.governance.reorganisation.feature import REORGANISATION
from services.governance.rule.feature import RULES
from services.governance.small_hearing.feature import SMALL_HEARINGS
from services.governance.task.feature import TASKS
from services.governance.topic.feature import TOPICS
from services.governance.vote.feature import VOTES

FEATURES = (
    DEPARTURES,
    COMMUNITY_REPORTS,
    HISTORY,
    ELECTIONS,
    REORGANISATION,
    FUNDS,
    ASSEMBLIES,
    VOTES,
    CONSULTATIONS,
    SMALL_HEARINGS,
    HEARINGS,
    MEETINGS,
    TASKS,
    TOPICS,
    DECIDED_WORK,
    RULES,
    REFERENCE,
    GENERAL,
    CHASSIS,
)
GovernanceService = build_service("governance", FEATURES, event_linger_s=1.0)
COMMANDS, EVENTS, QUERIES = GovernanceService.commands, GovernanceService.events, GovernanceService.queries
