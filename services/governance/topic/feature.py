"""Topics that residents raise and support."""

from chassis.features import Feature, kept
from services.governance.topic import handlers, news, queries, todos
from services.governance.topic.matters import MATTERS

TOPICS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    events=news.EVENTS,
    tables=(kept("topic", "topic_support"),),
    matters=MATTERS,
    todos=todos.TODOS,
)
