"""Table-driven state machines: which role may take which step in which state, and when. Pure."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from enum import StrEnum
from typing import Any, NamedTuple, Protocol, overload

from chassis.refusal import Forbidden, IllegalTransition, Refusal
from contracts.envelope import Payload


class Trigger(StrEnum):
    """The cause of a step: a command, an event from another service, or a timer."""

    COMMAND = "command"  # a caller requests it
    FACT = "fact"  # another service reports what has happened
    TIMER = "timer"  # time has passed


class StepContext(Protocol):
    """The data that the conditions of a step are checked against."""

    @property
    def by(self) -> str:
        """The role that takes the step, as named in the table."""


def always(_: object) -> bool:
    """Match any context: the default `when` of a row that has no alternatives."""
    return True


def never(_: object) -> bool:
    """Match no context.

    Use this as a row's `offered` if the step has a screen of its own, to keep the step out of the caller's
    actions.
    """
    return False


class Row[State: StrEnum, Step: StrEnum, Role: StrEnum, F: StepContext](NamedTuple):
    """One allowed transition; `source` None means that the object does not exist yet.

    `when` chooses between the rows of one state and step. `guard` and `evidence` raise a refusal if a
    condition is not met. `limit` is the time allowed in the source state. An allowed command is listed among
    the caller's actions if it is also `offered`. Each of the `effects` takes the object before and after the
    step, and returns the object after the step with further changes.
    """

    kind: Trigger
    source: State | None
    step: Step
    target: State
    roles: frozenset[Role]
    when: Callable[[F], bool] = always
    guard: tuple[Callable[[F], None], ...] = ()
    evidence: tuple[Callable[[F], None], ...] = ()
    limit: str = ""
    emits: type[Payload] | None = None
    offered: Callable[[F], bool] = always
    effects: tuple[Callable[[Any, Any], Any], ...] = ()


class LifeCycle[State: StrEnum, Step: StrEnum, Role: StrEnum, F: StepContext]:
    """A state machine defined by a table of rows. If it has a `name`, refusals list the allowed steps."""

    def __init__(self, table: Iterable[Row[State, Step, Role, F]], *, name: str = "") -> None:
        self.table, self.name = tuple(table), name
        self._rows = defaultdict[tuple[State | None, Trigger, Step], list[Row[State, Step, Role, F]]](list)
        for row in self.table:
            self._rows[row.source, row.kind, row.step].append(row)
        self._commands = defaultdict[State | None, list[Step]](list)
        for source, kind, step in self._rows:
            if kind is Trigger.COMMAND:
                self._commands[source].append(step)

    def roles_of(self, step: Step, state: State | None) -> frozenset[Role]:
        """Return the roles that may request a step in `state`.

        If the step is illegal in that state, return the roles that may request it in any state.
        """
        rows = self._rows.get((state, Trigger.COMMAND, step)) or [
            row for row in self.table if (row.kind, row.step) == (Trigger.COMMAND, step)
        ]
        return frozenset[Role]().union(*(row.roles for row in rows))

    def commands_in(self, state: State | None) -> list[Step]:
        """Return the steps that a command can request in a state, in table order."""
        return list(self._commands.get(state, ()))

    def is_offered(self, state: State | None, step: Step, facts: F) -> bool:
        """Return whether a command has a row that is listed among the caller's actions."""
        row = self._find_row(state, Trigger.COMMAND, step, facts)
        return row is not None and row.offered(facts)

    def ways_on(self, state: State | None) -> list[Step]:
        """Return the possible next steps, which a refusal suggests to the caller.

        In a final state, these are the steps that create a new object.
        """
        return self.commands_in(state) or self.commands_in(None)

    def refusals(self, state: State | None, step: Step, facts: F) -> list[Refusal] | None:
        """Return every failed condition of a command, or None if no row allows the step to this role."""
        row = self._find_row(state, Trigger.COMMAND, step, facts)
        if row is None or facts.by not in row.roles:
            return None
        found = (_check_condition(condition, facts) for condition in (*row.guard, *row.evidence))
        return [each for each in found if each is not None]

    @overload
    def transition(self, state: State | None, step: Step, facts: F) -> Row[State, Step, Role, F]: ...
    @overload
    def transition(
        self, state: State | None, step: Step, facts: F, *, kind: Trigger
    ) -> Row[State, Step, Role, F] | None: ...
    def transition(
        self, state: State | None, step: Step, facts: F, *, kind: Trigger = Trigger.COMMAND
    ) -> Row[State, Step, Role, F] | None:
        """Return the row that allows a step, or None if an event or a timer no longer applies.

        Raises: IllegalTransition if no row allows a command; Forbidden; any refusal from `guard` or
        `evidence`.
        """
        row = self._find_row(state, kind, step, facts)
        if row is None:
            if kind is Trigger.COMMAND:
                raise IllegalTransition(state, step, life_cycle=self.name, possible=self.ways_on(state))
            return None
        if facts.by not in row.roles:
            raise Forbidden(f"{step} is not for {facts.by}")
        for condition in (*row.guard, *row.evidence):
            condition(facts)
        return row

    def _find_row(
        self, state: State | None, kind: Trigger, step: Step, facts: F
    ) -> Row[State, Step, Role, F] | None:
        return next((row for row in self._rows.get((state, kind, step), ()) if row.when(facts)), None)


def _check_condition[F: StepContext](condition: Callable[[F], None], facts: F) -> Refusal | None:
    try:
        condition(facts)
    except Refusal as refusal:
        return refusal
    return None
