"""The declaration of one feature of a service."""

from collections.abc import Callable

import msgspec

from chassis.features.hooks import Attachment
from chassis.features.matters import Matter, NoOpenMatters
from chassis.features.tables import Tables
from chassis.features.tasks import ReplyQueues, Timer
from chassis.features.todos import Todos
from chassis.processing.commands import CommandRoute
from chassis.processing.events import EventRoute
from chassis.processing.queries import QueryRoute


class Feature(msgspec.Struct, frozen=True, kw_only=True):
    """Everything that one folder adds to its service.

    `tables` are the tables that the feature owns. If any names a person or a home, `matters` say what a
    death or a move does to them. `hooks` say what the feature does when something happens in another feature,
    such as the deletion of a person. Each function in `startup_checks` raises if a setting is wrong, which
    stops the process before it handles any message. `todos` are what the feature has waiting for staff.
    """

    commands: tuple[CommandRoute, ...] = ()
    queries: tuple[QueryRoute, ...] = ()
    events: tuple[EventRoute, ...] = ()
    timers: tuple[Timer, ...] = ()
    reply_queues: tuple[ReplyQueues, ...] = ()
    tables: tuple[Tables, ...] = ()
    matters: tuple[Matter, ...] | NoOpenMatters = ()
    hooks: tuple[Attachment, ...] = ()
    todos: Todos = ()
    startup_checks: tuple[Callable[[], object], ...] = ()
