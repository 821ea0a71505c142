"""The reporter and the supporters of a case, as notify remembers them. Pure."""

from uuid import UUID

import msgspec

from contracts.intake import events as intake
from contracts.intake.events import CaseEvent


class Circle(msgspec.Struct, frozen=True):
    """The reporter of a case, None if it is anonymous, and its supporters 附议人."""

    reporter: UUID | None = None
    supporters: tuple[UUID, ...] = ()

    def joined_by(self, other: "Circle") -> "Circle":
        """Return the people behind a case after others have joined it, by a merger or by themselves."""
        came = ((other.reporter,) if other.reporter is not None else ()) + other.supporters
        new = tuple(dict.fromkeys(each for each in came if each not in (self.reporter, *self.supporters)))
        return Circle(self.reporter, self.supporters + new)


NOBODY = Circle()
BEGINNINGS = (intake.CaseReported, intake.CaseSettled)


def begins(event: CaseEvent) -> Circle | None:
    """Return the people behind a new case, or None if the event does not begin one."""
    return Circle(event.reporter_id) if isinstance(event, BEGINNINGS) else None
