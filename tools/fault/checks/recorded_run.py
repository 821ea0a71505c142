"""A fault run indexed for the checks: requests and answers, received messages, and the final state."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

import msgspec

from tools.fault.final_state import FinalCase, FinalOrder, FinalState
from tools.fault.history import Entry, Outcome, ReceivedMessage, RestoreRecord

REPORT = "report"
_SERVER_ERROR = 500


class Op(NamedTuple):
    """One operation with all its attempts and their answers."""

    action: str
    name: str
    entries: tuple[Entry, ...]

    @property
    def accepted(self) -> bool:
        """Whether any attempt was answered with success."""
        return any(each.outcome is Outcome.OK for each in self.entries)

    @property
    def refused(self) -> bool:
        """Whether every attempt was definitely refused, so that nothing may have been carried out.

        A 503 is no definite refusal: it only asks the client to try again.
        """
        outcomes = [each for each in self.entries if each.outcome is not Outcome.INVOKE]
        answered = {each.attempt for each in outcomes}
        are_all_answered = all(each.attempt in answered for each in self.entries)
        are_all_refusals = all(
            each.outcome is Outcome.FAIL and each.status < _SERVER_ERROR for each in outcomes
        )
        return bool(outcomes) and are_all_answered and are_all_refusals

    @property
    def answers(self) -> tuple[str, ...]:
        """The distinct case ids in successful responses, in order."""
        named = (each.case_id for each in self.entries if each.outcome is Outcome.OK and each.case_id)
        return tuple(dict.fromkeys(named))

    @property
    def case_id(self) -> str:
        """The id of the operation's case; empty if no entry names one."""
        return next((each.case_id for each in self.entries if each.case_id), "")


@dataclass(frozen=True)
class RecordedRun:
    """What a run has recorded, with an index for each kind of lookup.

    `entries` are the clients' requests and responses, `received` the messages that reached departments, and
    `state` is what the API showed at the end.
    """

    entries: tuple[Entry, ...]
    received: tuple[ReceivedMessage, ...]
    state: FinalState
    restores: tuple[RestoreRecord, ...] = ()

    def may_be_lost(self, record: Entry | ReceivedMessage) -> bool:
        """Whether a restore may have lost this response or message."""
        is_request = isinstance(record, Entry) and record.outcome is Outcome.INVOKE
        return not is_request and any(each.may_have_lost(record.at) for each in self.restores)

    @cached_property
    def ops(self) -> tuple[Op, ...]:
        """Every operation, in the order of its first attempt."""
        attempts: defaultdict[tuple[str, str], list[Entry]] = defaultdict(list)
        for entry in self.entries:
            attempts[entry.action, entry.op].append(self._apply_restore(entry))
        return tuple(Op(action, name, tuple(found)) for (action, name), found in attempts.items())

    def _apply_restore(self, entry: Entry) -> Entry:
        """Return the entry, with its outcome set to unknown if a restore may have undone it."""
        if not self.may_be_lost(entry):
            return entry
        return msgspec.structs.replace(entry, outcome=Outcome.UNKNOWN)

    @cached_property
    def reports(self) -> dict[str, Op]:
        """The operations that report a case, by operation name."""
        return {op.name: op for op in self.ops if op.action == REPORT}

    @cached_property
    def cases(self) -> dict[str, FinalCase]:
        """The cases by id."""
        return {case.case_id: case for case in self.state.cases}

    @cached_property
    def op_of(self) -> dict[str, str]:
        """The name of the operation that reported each case, by case id.

        The name is read from the end of the case's text. Cases that other clients reported are left out.
        """
        return _map_cases_to_ops(self.state.cases, self.reports)

    @cached_property
    def cases_of(self) -> dict[str, list[FinalCase]]:
        """The cases that each operation created, by operation name."""
        cases: defaultdict[str, list[FinalCase]] = defaultdict(list)
        for case_id, op in self.op_of.items():
            cases[op].append(self.cases[case_id])
        return dict(cases)

    @cached_property
    def orders_of(self) -> dict[str, list[FinalOrder]]:
        """The work orders of each case."""
        orders: defaultdict[str, list[FinalOrder]] = defaultdict(list)
        for order in self.state.orders:
            orders[order.case_id].append(order)
        return dict(orders)


def _map_cases_to_ops(cases: Iterable[FinalCase], ops: Iterable[str]) -> dict[str, str]:
    """Return, by case id, the operation name with which the case's text ends."""
    known = frozenset(op for op in ops if op)
    # If one op is the end of another, the longer one is meant.
    lengths = sorted({len(op) for op in known}, reverse=True)
    found = {}
    for case in cases:
        ends = (case.tail[-length:] for length in lengths)
        op = next((each for each in ends if each in known), None)
        if op is not None:
            found[case.case_id] = op
    return found
