"""Query handlers for the joint conference."""

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden
from contracts.governance.queries import GetAgenda, GetResolutionTexts, ListMeetingResults
from contracts.governance.views.conference import Agenda, MeetingResults, ResolutionTexts
from contracts.vocabulary import Role
from services.governance.meeting import reads
from services.governance.meeting.lifecycle import OPEN

MAX_WAITING = 500
NEWEST_MEETINGS = 50
_SEES_AGENDA = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR)


def get_agenda(database: Database, principal: Principal, _query: GetAgenda) -> Agenda:
    """Return the waiting items, and the latest meetings with their items. Raises: Forbidden."""
    if not principal.has(*_SEES_AGENDA, Role.COMMITTEE):
        raise Forbidden("only the district centre can see the agenda")
    with database.reading() as connection:
        if principal.has(*_SEES_AGENDA):
            return reads.read_agenda(connection, items=MAX_WAITING, meetings=NEWEST_MEETINGS)
        return reads.read_agenda_for_communities(
            connection, principal.communities, items=MAX_WAITING, meetings=NEWEST_MEETINGS
        )


def list_meeting_results(database: Database, _query: ListMeetingResults) -> MeetingResults:
    """Return the published results of the latest meetings."""
    with database.reading() as connection:
        return MeetingResults(items=reads.list_results(connection, meetings=NEWEST_MEETINGS))


def get_resolution_texts(
    database: Database, _principal: Principal, query: GetResolutionTexts
) -> ResolutionTexts:
    """Return the texts of resolutions. The gateway takes their ids from a timeline."""
    with database.reading() as connection:
        return ResolutionTexts(texts=reads.read_resolution_texts(connection, query.resolution_ids))


def count_open(database: Database) -> dict[str, int]:
    """Return how many items are in each open state."""
    with database.reading() as connection:
        counts = reads.count_open(connection)
    return {state.value: counts.get(state.value, 0) for state in OPEN}


QUERIES = (
    answer_anyone(ListMeetingResults, list_meeting_results),
    answer(GetAgenda, get_agenda),
    answer(GetResolutionTexts, get_resolution_texts),
)
