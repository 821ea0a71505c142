"""Builds a nameko service from a list of features."""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import Any, ClassVar, cast

import msgspec
from nameko.extensions import Entrypoint, register_entrypoint

from chassis.bus.inbound import Inbound
from chassis.entrypoints.batches import CommandBatch, EventBatch, ReplyBatch
from chassis.entrypoints.container import DatabaseDependency, StartupChecks
from chassis.entrypoints.queries import QueryEntrypoint
from chassis.entrypoints.timers import AfterChangesTimer, EveryTimer, WhenDueTimer
from chassis.features import AfterChanges, Every, Feature, ReplyQueues, WhenDue
from chassis.features.tasks import Timer
from chassis.processing.commands import CommandProcessor
from chassis.processing.events import EventProcessor
from chassis.processing.queries import QueryProcessor

_ENTRYPOINTS: dict[type[Timer | ReplyQueues], type[Entrypoint]] = {
    Every: EveryTimer,
    AfterChanges: AfterChangesTimer,
    WhenDue: WhenDueTimer,
    ReplyQueues: ReplyBatch,
}


class Service:
    """The base of the classes that `build_service` returns; nameko makes an instance for each worker."""

    name: ClassVar[str]
    commands: ClassVar[CommandProcessor]
    events: ClassVar[EventProcessor]
    queries: ClassVar[QueryProcessor]
    database = DatabaseDependency()

    @CommandBatch.decorator  # type: ignore[untyped-decorator]
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Execute a batch of commands, and return their replies."""
        return self.commands.process(self.database, batch)

    @QueryEntrypoint.decorator  # type: ignore[untyped-decorator]
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return self.queries.process(self.database, message)

    @WhenDueTimer.decorator  # type: ignore[untyped-decorator]
    def look_for_changes(self) -> None:
        """Wake the resting timers if anybody has written."""
        with self.database.reading() as connection:
            self.database.changes.look(connection)

    @AfterChangesTimer.decorator(seconds=5.0, eager=True)  # type: ignore[untyped-decorator]
    def replay_requested(self) -> None:
        """Apply the parked events that are marked for replay."""
        self.events.replay_requested(self.database)


def build_service(name: str, features: Sequence[Feature], *, event_linger_s: float) -> type[Service]:
    """Return the service class that `chassis.run` starts. A batch of events waits `event_linger_s` to fill.

    Raises: ValueError if a message has two handlers or two timers have one name, since one would never run.
    """
    commands = [each for feature in features for each in feature.commands]
    events = [each for feature in features for each in feature.events]
    queries = [each for feature in features for each in feature.queries]
    tasks = [each for feature in features for each in _list_tasks(feature)]

    def receive(self: Service, batch: Sequence[Inbound]) -> None:
        self.events.process(self.database, batch)

    members = {
        "name": name,
        "commands": CommandProcessor(name, commands),
        "events": EventProcessor(name, events),
        "queries": QueryProcessor(name, queries),
        "startup_checks": StartupChecks([each for feature in features for each in feature.startup_checks]),
        "receive": EventBatch.decorator(linger_s=event_linger_s)(receive),
    }
    _refuse_duplicates(each.message for each in commands)
    _refuse_duplicates(each.payload for each in events)
    _refuse_duplicates(each.message for each in queries)
    _refuse_duplicates((*vars(Service), *members, *(each.name for each in tasks)))
    members |= {each.name: _build_method(each) for each in tasks}
    return cast("type[Service]", type(f"{name.capitalize()}Service", (Service,), members))


def _list_tasks(feature: Feature) -> tuple[Timer | ReplyQueues, ...]:
    return (*feature.timers, *feature.reply_queues)


def _refuse_duplicates(keys: Iterable[object]) -> None:
    if duplicates := [key for key, count in Counter(keys).items() if count > 1]:
        raise ValueError(f"declared twice: {duplicates}")


def _build_method(task: Timer | ReplyQueues) -> Callable[..., None]:
    """Return a method that runs a task, registered with the nameko entrypoint for its kind."""
    options = msgspec.structs.asdict(task)
    name, run = options.pop("name"), options.pop("run")

    def method(self: Service, *arguments: Any) -> None:
        run(self.database, *arguments)

    method.__name__ = name
    register_entrypoint(method, _ENTRYPOINTS[type(task)](**options))
    return method
