"""A service of the next release, in which the event of a classified case has a second version.

`python -m tests.support.next_release reads services.dispatch.service:DispatchService` starts the real
service so that it reads the second version. With `writes` it also publishes it.
"""

# Imported first, because it replaces the blocking sockets.
from chassis import run  # isort: skip

import sys
from datetime import date, datetime
from typing import Any, ClassVar

import msgspec

from chassis.data.outbox import Outbox
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventProcessor, EventRoute, on
from contracts.intake.events import AcceptedCaseEvent, CaseClassified, Classifier


class CaseClassifiedV2(AcceptedCaseEvent, frozen=True, kw_only=True):
    """分类: the departments in one list, the lead first."""

    type: ClassVar[str] = "intake.case.classified.v2"
    earlier: ClassVar = CaseClassified
    departments: tuple[str, ...]
    designated: bool
    by: Classifier
    due_on: date | None = None
    city_due_at: datetime | msgspec.UnsetType = msgspec.UNSET

    @classmethod
    def lift(cls, earlier: CaseClassified, /) -> CaseClassifiedV2:
        said = msgspec.structs.asdict(earlier)
        departments = (said.pop("lead"), *said.pop("co_handlers"))
        return cls(**said, departments=departments)

    def as_first_version(self) -> CaseClassified:
        said = msgspec.structs.asdict(self)
        lead, *others = said.pop("departments")
        return CaseClassified(**said, lead=lead, co_handlers=tuple(others))


def _read(service: Any) -> None:
    old: EventProcessor = service.events
    service.events = EventProcessor(old.service, [_newer(route) for route in old.routes.values()])


def _newer(route: EventRoute) -> EventRoute:
    if route.payload is not CaseClassified:
        return route

    def handle(event: CaseClassifiedV2, uow: UnitOfWork) -> None:
        route.handler(event.as_first_version(), uow)

    loads = [(store, lambda event, key=key: key(event.as_first_version())) for store, key in route.loads]
    return on(CaseClassifiedV2, handle, loads=loads)


def _write() -> None:
    publish = Outbox.event

    def event(self: Outbox, payload: Any, **place: Any) -> None:
        newer = CaseClassifiedV2.lift(payload) if isinstance(payload, CaseClassified) else payload
        publish(self, newer, **place)

    Outbox.event = event  # type: ignore[method-assign]


if __name__ == "__main__":
    does, service = sys.argv[1:]
    _read(run.load_class(service))
    if does == "writes":
        _write()
    sys.argv[1:] = [service]
    sys.exit(run.main())
