"""The nameko extensions that every `service.py` is made of.

nameko's own `@event_handler`, `@consume`, `@rpc` and `RpcProxy` are banned by lint; docs/adr describes the
fault in each of them.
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
