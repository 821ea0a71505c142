"""The nameko entrypoints and dependencies that every `service.py` uses.

The linter bans nameko's own `@event_handler`, `@consume`, `@rpc` and `RpcProxy`; docs/adr explains why.
"""

from chassis.entrypoints.batches import command_batch, event_batch, reply_batch
from chassis.entrypoints.container import DatabaseDependency, settings_of
from chassis.entrypoints.queries import answer_queries
from chassis.entrypoints.timers import after_changes, every, when_due

__all__ = [
    "DatabaseDependency",
    "after_changes",
    "answer_queries",
    "command_batch",
    "event_batch",
    "every",
    "reply_batch",
    "settings_of",
    "when_due",
]
