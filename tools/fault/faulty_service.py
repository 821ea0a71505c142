"""A real service with one more event type, whose handler raises or ends the process.

`python -m tools.fault.faulty_service services.intake.service:IntakeService` replaces `chassis.run`.
"""

# Imported first, because it replaces the blocking sockets.
from chassis import run  # isort: skip

import os
import sys

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import EventProcessor, on
from tools.fault.poison import FaultEvent, Reaction

EXIT_CODE = 42


class InjectedError(Exception):
    """Raised by the handler on request."""


def react(event: FaultEvent, _uow: UnitOfWork) -> None:
    """Continue, raise or exit, as the event demands. Raises: InjectedError."""
    if event.way is Reaction.RAISE:
        raise InjectedError
    if event.way is Reaction.DIE:
        os._exit(EXIT_CODE)


def main() -> int:
    """Run the service named by the first argument with the additional event type."""
    service = run.load_class(sys.argv[1])
    events: EventProcessor = service.events
    known = {route.payload: route for route in events.routes.values()}
    service.events = EventProcessor(events.service, (*known.values(), on(FaultEvent, react)))
    return run.main()


if __name__ == "__main__":
    sys.exit(main())
