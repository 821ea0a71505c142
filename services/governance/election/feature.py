"""Elections of committees."""

from chassis.features import Feature, kept
from services.governance.election import candidate_handlers, handlers, mandate_queries, queries, seating
from services.governance.election.matters import MATTERS

ELECTIONS = Feature(
    commands=(*candidate_handlers.COMMANDS, *seating.COMMANDS, *handlers.COMMANDS),
    queries=(*mandate_queries.QUERIES, *queries.QUERIES),
    tables=(kept("election"),),
    matters=MATTERS,
)
