"""Residents' committees, their supervisors and handovers."""

from functools import partial

from chassis.features import Every, Feature, kept
from services.registry.committees import handover, queries, succession, supervisors
from services.registry.deleted_persons import NOBODY
from services.registry.hooks import END_ROLES

COMMITTEES = Feature(
    commands=(*succession.COMMANDS, *handover.COMMANDS, *supervisors.COMMANDS),
    queries=queries.QUERIES,
    events=succession.EVENTS,
    timers=(Every("remind_committees", handover.remind, seconds=60.0),),
    tables=(kept("committee", "handover_entry"),),
    hooks=(END_ROLES.attach(partial(succession.remove_person, name=NOBODY)),),
)
