"""The one message that an incident's lead gets for all of its orders that join the incident."""

from contracts.dispatch.events import WorkOrderRecalled
from services.notify.message.message import Note, People
from services.notify.message.repository import NewMessage
from services.notify.message.rules import To, list_relations
from services.notify.texts.matters import MatterTemplate


def build_continuing_messages(event: WorkOrderRecalled, people: People) -> list[NewMessage]:
    """Return the lead's messages about an order that continues under an incident's order.

    The messages have the incident as their cause, so each officer gets only one, however many orders join.
    """
    if not (incident_id := event.continues_under):
        return []
    officers = {each for relation in list_relations(To.LEAD, event) for each in people(relation)}
    template = MatterTemplate.INCIDENT_ORDERS_JOINED
    return [
        NewMessage(incident_id, Note(each, template, incident_id, "", None, event.at))
        for each in sorted(officers)
    ]
