"""Updates to the register that staff hand in."""

from chassis.features import Every, Feature, erased
from services.registry.updates import handlers, queries

UPDATES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(Every("remind_of_updates", handlers.remind_of_overdue, seconds=600.0),),
    tables=(erased("register_update"),),
)
