"""The units whose duty numbers 值班电话 get a text message about an event. Pure."""

from chassis.principal import COMMUNITY_WORK
from contracts.dispatch.events import WorkOrderOffered, WorkOrderOfferedAgain
from contracts.procedures import GUIDANCE_CENTRE
from contracts.vocabulary import Role, Urgency
from services.notify.message.kinds import DANGERS
from services.notify.message.rules import (
    NotifiedEvent,
    Rule,
    To,
    list_accused_relations,
    list_relations,
    list_rules,
)
from services.notify.reference.relations import Relation
from services.notify.texts.templates import Template

_ALARMS = DANGERS | {Template.STILL_UNHEARD}


def list_units_to_call(event: NotifiedEvent) -> list[str]:
    """Return the codes of the units that an event alerts to a danger or an urgent order."""
    rules = (rule for rule in list_rules(event) if _is_urgent(rule, event))
    told = {relation for rule in rules for relation in list_relations(rule.to, event)}
    units = {_get_unit(relation, event) for relation in told.difference(list_accused_relations(event))}
    return sorted(each for each in units if each)


def _is_urgent(rule: Rule, event: NotifiedEvent) -> bool:
    if isinstance(event, WorkOrderOffered | WorkOrderOfferedAgain) and rule.to in (To.LEAD, To.CO_HANDLERS):
        return event.danger or event.urgency is Urgency.URGENT
    return rule.template in _ALARMS


def _get_unit(relation: Relation, event: NotifiedEvent) -> str | None:
    if relation.role is Role.DEPARTMENT:
        return event.community if relation.place == COMMUNITY_WORK else relation.place
    return GUIDANCE_CENTRE if relation.role is Role.DISPATCHER else None
