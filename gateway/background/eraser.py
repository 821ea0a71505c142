"""Takes each erasure through registry, intake, dispatch and the disk.

The services keep what is unfinished and every request can be repeated, so an eraser may die at any point,
and several may run at once.
"""

import time
from collections.abc import Callable, Iterable, Sequence
from uuid import UUID

import structlog
from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.timeouts import SCAN_TIMEOUT_S
from chassis.rpc_client import RemoteRefusal
from contracts.dispatch.queries import EraseInOrders
from contracts.intake import erasure
from contracts.intake.erasure_queries import (
    EraseInCase,
    ErasePerson,
    FinishErasure,
    ListQueuedErasures,
    RepeatErasure,
)
from contracts.intake.views.erasure import ErasureRecord
from contracts.registry.queries.privacy import FinishDeletion, ListDueErasures, RecordErasure
from contracts.rpc import Query
from gateway.app_services import Rpc

log = structlog.get_logger()

# Longer than the service waits for a scan, or its answer would be lost each time.
_TIMEOUT_S = SCAN_TIMEOUT_S + 30.0


class Eraser:
    """Carries out the erasures that registry and intake have queued."""

    def __init__(self, rpc: Rpc, erase_file: Callable[[UUID], None]) -> None:
        self._rpc = rpc
        self._erase_file = erase_file

    def erase_all(self) -> None:
        """Carry out all queued erasures. Raises: the errors of RPC if a service does not answer."""
        done = 1
        while done:
            due = self._ask(ListDueErasures())
            done = self._finish(_try_each(self._repeat, due.undone))
            done += len(_try_each(self._erase_person, due.persons))
            queued = self._ask(ListQueuedErasures())
            done += self._finish(_try_each(self._erase, queued))

    def _erase_person(self, person: erasure.DeletedPerson) -> None:
        waits = self._ask(ErasePerson(person=person))
        self._ask(FinishDeletion(person_id=person.person_id, waits=waits))

    def _repeat(self, record: ErasureRecord) -> ErasureRecord:
        return self._erase_elsewhere(self._ask(RepeatErasure(record=record)))

    def _erase(self, erasure_id: UUID) -> ErasureRecord | None:
        erased = self._ask(EraseInCase(erasure_id=erasure_id))
        return None if erased is None else self._erase_elsewhere(erased)

    def _erase_elsewhere(self, erased: erasure.ErasedInCase) -> ErasureRecord:
        """Delete a case's unused files, black out its orders, and record the erasure for restores."""
        record = erased.record
        for media_id in erased.unused_files:
            self._erase_file(media_id)
        in_orders = EraseInOrders(case_id=record.case_id, wording=erased.wording, marks=record.marks)
        record = replace(record, marks=tuple(dict.fromkeys((*record.marks, *self._ask(in_orders)))))
        if not record.is_empty:
            self._ask(RecordErasure(record=record))
        return record

    def _finish(self, records: Sequence[ErasureRecord | None]) -> int:
        """Record erasures as done, and return their number. None is an erasure that was done already."""
        if left := [each for each in records if each is not None]:
            finish = FinishErasure(record=left[0], others=tuple(left[1:]) or UNSET)
            if not _try_each(self._ask, [finish]):
                return 0
        return len(records)

    def _ask[T](self, query: Query[T]) -> T:
        return ask_as_system(self._rpc, query)


def ask_as_system[T](rpc: Rpc, query: Query[T]) -> T:
    """Send a query as the system, with a timeout that is long enough for scanning a table."""
    context = Context.for_system(deadline=time.time() + _TIMEOUT_S)
    return rpc.query(query, context=context, timeout_s=_TIMEOUT_S)


def _try_each[T, R](work: Callable[[T], R], items: Iterable[T]) -> list[R]:
    """Call `work` for each item, and return the results. A refusal is logged and skipped."""
    results = []
    for each in items:
        try:
            results.append(work(each))
        except RemoteRefusal as refusal:
            log.warning("erasure.postponed", error=refusal.code)
    return results
