"""Work that was decided on, followed as cases."""

from chassis.features import ONLY_IDS, Feature, NoOpenMatters, kept
from services.governance.decided_work import handlers, queries

DECIDED_WORK = Feature(
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    tables=(kept("reported_case", "work_item", why=ONLY_IDS),),
    matters=NoOpenMatters(
        "It mirrors cases, which intake looks after, and records who reported or commissioned them."
    ),
)
