"""Residents' committees, their supervisors and handovers."""

from chassis.features import Every, Feature, kept
from services.registry.committees import handover, queries, succession, supervisors

COMMITTEES = Feature(
    commands=(*succession.COMMANDS, *handover.COMMANDS, *supervisors.COMMANDS),
    queries=queries.QUERIES,
    events=succession.EVENTS,
    timers=(Every("remind_committees", handover.remind, seconds=60.0),),
    tables=(kept("committee", "handover_entry"),),
)
