"""Election committees and their rulings on a roll."""

from chassis.features import Feature, erased, kept
from services.registry.residents.electors import handlers, queries

ELECTORS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("roll_ruling"), kept("election_committee")),
)
