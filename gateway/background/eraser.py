"""Takes each erasure through registry, intake, dispatch and the disk.

The services keep what is unfinished and every request can be repeated, so an eraser may die at any point,
and several may run at once.
"""

import time
from collections.abc import Callable, Iterable
from typing import TypeVar
from uuid import UUID

import structlog
from msgspec.structs import replace

from chassis.context import Context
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
T = TypeVar("T")

_TIMEOUT_S = 60.0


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
            done = _try_each(self._repeat, due.undone) + _try_each(self._erase_person, due.persons)
            queued = self._ask(ListQueuedErasures())
            done += _try_each(self._erase, queued)

    def _erase_person(self, person: erasure.DeletedPerson) -> None:
        waits = self._ask(ErasePerson(person=person))
        self._ask(FinishDeletion(person_id=person.person_id, waits=waits))

    def _repeat(self, record: ErasureRecord) -> None:
        self._finish(self._ask(RepeatErasure(record=record)))

    def _erase(self, erasure_id: UUID) -> None:
        if (erased := self._ask(EraseInCase(erasure_id=erasure_id))) is not None:
            self._finish(erased)

    def _finish(self, erased: erasure.ErasedInCase) -> None:
        """Delete a case's unused files, black out its orders, and record the erasure as done."""
        record = erased.record
        for media_id in erased.unused_files:
            self._erase_file(media_id)
        in_orders = EraseInOrders(case_id=record.case_id, wording=erased.wording, marks=record.marks)
        record = replace(record, marks=tuple(dict.fromkeys((*record.marks, *self._ask(in_orders)))))
        if not record.is_empty:
            self._ask(RecordErasure(record=record))
        self._ask(FinishErasure(record=record))

    def _ask(self, query: Query[T]) -> T:
        return ask_as_system(self._rpc, query)


def ask_as_system(rpc: Rpc, query: Query[T]) -> T:
    """Send a query as the system, with a timeout that is long enough for scanning a table."""
    context = Context.for_system(deadline=time.time() + _TIMEOUT_S)
    return rpc.query(query, context=context, timeout_s=_TIMEOUT_S)


def _try_each(work: Callable[[T], None], items: Iterable[T]) -> int:
    """Call `work` for each item, and return how many succeeded. A refusal is logged and skipped."""
    done = 0
    for each in items:
        try:
            work(each)
        except RemoteRefusal as refusal:
            log.warning("erasure.postponed", error=refusal.code)
        else:
            done += 1
    return done
