"""The reports that communities post."""

from chassis.features import Feature, NoOpenMatters, kept
from services.governance.community_report import handlers, queries, todos

COMMUNITY_REPORTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("community_report_text"), kept("community_report", why="it is a posted document")),
    matters=NoOpenMatters("A report belongs to its community, and names its authors only as a record."),
    todos=todos.TODOS,
)
