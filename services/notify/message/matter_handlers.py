"""Creates the messages about incidents, topics, courtyards, elections, tasks and the joint conference."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from chassis.processing.events import EventRoute, on
from contracts.governance.events import (
    ElectionCommitteeChanged,
    ElectionContested,
    MandateRecorded,
    MatterStranded,
    MeetingChanged,
    MeetingNews,
    NamedPersonChanged,
    NamingMatter,
    TaskChanged,
    TaskNews,
    TopicAdvanced,
)
from contracts.governance.views.votes import About
from contracts.intake.incident_events import HelpRequested, IncidentChanged, IncidentNews
from contracts.procedures import GUIDANCE_CENTRE
from contracts.registry.events import CourtyardTold, PartyNews, PartyTold, RollCallReminded, RollCallStarted
from contracts.vocabulary import Role
from services.notify.message.message import Note
from services.notify.message.recording import save_messages
from services.notify.reference.relations import Relation
from services.notify.reference.repository import Addressees, list_committee_members
from services.notify.texts.matters import MatterTemplate

_REMINDERS = {
    IncidentNews.PROPOSED,
    IncidentNews.HELD,
    IncidentNews.ESTIMATE_PASSED,
    IncidentNews.SILENT,
    IncidentNews.OBJECTED,
    IncidentNews.ANSWERED,
}
_OVERDUE = {
    IncidentNews.PROPOSAL_OVERDUE,
    IncidentNews.UPDATE_OVERDUE,
    IncidentNews.END_OVERDUE,
    IncidentNews.OBJECTION_OVERDUE,
    IncidentNews.ROLL_CALL_MISSING,
}
# The lead of an answered incident has just completed its order.
_NOT_FOR_LEAD = {
    IncidentNews.PROPOSED,
    IncidentNews.PROPOSAL_OVERDUE,
    IncidentNews.ROLL_CALL_MISSING,
    IncidentNews.ANSWERED,
}


def notify_of_incident(event: IncidentChanged, uow: UnitOfWork) -> None:
    """Notify staff of news about an incident.

    Dispatchers are always notified. Depending on the news, so are the lead department, the inspectors and the
    staff of the affected area.
    """
    clerks = [Relation(Role.CLERK, each) for each in event.communities]
    relations = [Relation(Role.DISPATCHER)]
    if event.news not in _NOT_FOR_LEAD:
        relations += clerks if event.lead == COMMUNITY_WORK else [Relation(Role.DEPARTMENT, event.lead)]
    if event.news not in _REMINDERS:
        relations.append(Relation(Role.INSPECTOR))
    if event.news not in _REMINDERS | _OVERDUE:
        relations += clerks
        relations += (Relation(Role.COMMITTEE, each) for each in event.communities)
        relations += (Relation(Role.GRID_WORKER, each) for each in event.grids)
    staff = uow.store(Addressees)
    staff.prefetch(relations)
    people = {each for relation in relations for each in staff.get(relation) or () if each != event.by}
    _notify(sorted(people), f"incident.{event.news}", event.incident_id, event.at, uow)


def notify_of_help_request(event: HelpRequested, uow: UnitOfWork) -> None:
    """Alert the dispatchers to a home that needs help. Its grid worker is alerted through registry."""
    if event.calls_dispatchers:
        people = uow.store(Addressees).get(Relation(Role.DISPATCHER)) or ()
        _notify(sorted(people), MatterTemplate.HELP_REQUESTED, event.case_id, event.at, uow)


def notify_of_roll_call(event: RollCallStarted, uow: UnitOfWork) -> None:
    """Notify the grid workers of a roll call, or the service centre if a grid has none."""
    people = set(event.workers)
    for community in event.communities:
        people.update(uow.store(Addressees).get(Relation(Role.CLERK, community)) or ())
    _notify(sorted(people), MatterTemplate.ROLL_CALL_STARTED, event.canvass_id, event.at, uow)


def remind_of_roll_call(event: RollCallReminded, uow: UnitOfWork) -> None:
    """Remind grid workers and service centres of the people whom they have not reached.

    Once that is overdue, the committees, the dispatchers and the inspectors are told too.
    """
    staff = uow.store(Addressees)
    overseeing = set[UUID]()
    clerks = (each for code in event.communities for each in staff.get(Relation(Role.CLERK, code)) or ())
    visiting = {*event.workers, *clerks}
    if event.overdue:
        committees = (Relation(Role.COMMITTEE, each) for each in event.communities)
        for relation in (*committees, Relation(Role.DISPATCHER), Relation(Role.INSPECTOR)):
            overseeing.update(staff.get(relation) or ())
    template = MatterTemplate.ROLL_CALL_OVERDUE if event.overdue else MatterTemplate.ROLL_CALL_UNFINISHED
    _notify(sorted(visiting), template, event.canvass_id, event.at, uow)
    _notify(sorted(overseeing - visiting), MatterTemplate.INCIDENT_UNREACHED, event.canvass_id, event.at, uow)


def notify_of_topic(event: TopicAdvanced, uow: UnitOfWork) -> None:
    """Notify those who raised or supported a topic."""
    _notify(event.persons, f"topic.{event.news}", event.topic_id, event.at, uow)


def notify_of_courtyard(event: CourtyardTold, uow: UnitOfWork) -> None:
    """Notify the residents whom a consultation or a small hearing concerns."""
    _notify(event.persons, f"courtyard.{event.news}", event.matter_id, event.at, uow)


def notify_election_committee(event: ElectionCommitteeChanged, uow: UnitOfWork) -> None:
    """Notify the new members of an election committee of their appointment."""
    _notify(event.joined, MatterTemplate.ELECTION_JOINED, event.election_id, event.at, uow)


def notify_of_objection(event: ElectionContested, uow: UnitOfWork) -> None:
    """Notify those who must answer an objection to an election.

    The election committee answers an objection to the roll, and the district's centre answers any other.
    """
    people: Iterable[UUID] = event.presiding
    if event.upheld:
        _notify(people, "election.upheld", event.election_id, event.at, uow)
        return
    if event.about is not About.ROLL:
        people = uow.store(Addressees).get(Relation(Role.DISPATCHER)) or ()
    _notify(people, f"election.{event.about}_contested", event.election_id, event.at, uow)


def notify_of_task(event: TaskChanged, uow: UnitOfWork) -> None:
    """Notify the community, the department or both of a step of a task.

    If the task is disputed, the district staff who must rule on it are notified too.
    """
    people, relations = set[UUID](), []
    if event.news not in (TaskNews.DONE, TaskNews.RELEASED):
        people.update(list_committee_members(uow.connection, event.community))
        if event.for_clerks:
            relations.append(Relation(Role.CLERK, event.community))
    if event.news is not TaskNews.GIVEN:
        relations.append(Relation(Role.DEPARTMENT, event.department))
    if event.news is TaskNews.DISPUTED:
        relations.append(Relation(Role.INSPECTOR if event.department == GUIDANCE_CENTRE else Role.DISPATCHER))
    for relation in relations:
        people.update(uow.store(Addressees).get(relation) or ())
    _notify(sorted(people - {event.by}), f"task.{event.news}", event.task_id, event.at, uow)


def notify_of_meeting(event: MeetingChanged, uow: UnitOfWork) -> None:
    """Notify the committees that a joint conference concerns, or the district centre of a reply."""
    if event.news is MeetingNews.REPLIED:
        people = list(uow.store(Addressees).get(Relation(Role.DISPATCHER)) or ())
    else:
        people = [each for code in event.communities for each in list_committee_members(uow.connection, code)]
    _notify(people, f"meeting.{event.news}", event.meeting_id, event.at, uow)


def notify_of_named_person(event: NamedPersonChanged, uow: UnitOfWork) -> None:
    """Notify those who run a matter that somebody whom it names has died or left, or is back."""
    people = dict.fromkeys((*event.persons, *_list_organisers(event.matter, event.community, uow)))
    key = f"{event.matter}.person_{'back' if event.is_back else 'departed'}"
    _notify(people, key, event.matter_id, event.at, uow)


def notify_of_mandate(event: MandateRecorded, uow: UnitOfWork) -> None:
    """Notify an elector of a mandate in their name, so that they can revoke a false one."""
    _notify([event.giver], MatterTemplate.MANDATE_RECORDED, event.vote_id, event.at, uow)


def notify_of_stranded_matter(event: MatterStranded, uow: UnitOfWork) -> None:
    """Notify those who must deal with the representatives or the election of a dissolved community."""
    people = dict.fromkeys((*event.persons, *_list_organisers(event.matter, event.heir, uow)))
    _notify(people, f"{event.matter}.dissolved", event.matter_id, event.at, uow)


def _list_organisers(matter: NamingMatter, community: str, uow: UnitOfWork) -> Iterable[UUID]:
    """Return a community's committee, or the district for an election or a committee without accounts."""
    if matter is NamingMatter.MANDATE:
        return ()
    committee = [] if matter is NamingMatter.ELECTION else list_committee_members(uow.connection, community)
    return committee or uow.store(Addressees).get(Relation(Role.DISPATCHER)) or ()


def notify_of_party_news(event: PartyTold, uow: UnitOfWork) -> None:
    """Notify a secretary about an offer, or the district centre that a secretary has left."""
    people: Iterable[UUID] = event.secretaries
    if event.news is PartyNews.SECRETARY_LEFT:
        people = uow.store(Addressees).get(Relation(Role.DISPATCHER)) or ()
    _notify(people, f"party.{event.news}", event.about, event.at, uow)


def _notify(people: Iterable[UUID], key: str, matter_id: UUID, at: datetime, uow: UnitOfWork) -> None:
    save_messages([Note(each, MatterTemplate(key), matter_id, "", None, at) for each in people], uow)


EVENTS: tuple[EventRoute, ...] = (
    on(IncidentChanged, notify_of_incident),
    on(HelpRequested, notify_of_help_request),
    on(RollCallStarted, notify_of_roll_call),
    on(RollCallReminded, remind_of_roll_call),
    on(TopicAdvanced, notify_of_topic),
    on(CourtyardTold, notify_of_courtyard),
    on(ElectionCommitteeChanged, notify_election_committee),
    on(ElectionContested, notify_of_objection),
    on(TaskChanged, notify_of_task),
    on(MeetingChanged, notify_of_meeting),
    on(MandateRecorded, notify_of_mandate),
    on(MatterStranded, notify_of_stranded_matter),
    on(PartyTold, notify_of_party_news),
    on(NamedPersonChanged, notify_of_named_person),
)
