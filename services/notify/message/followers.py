"""The followers of a case: its reporter and its supporters. Pure."""

from uuid import UUID

import msgspec

from contracts.intake import events as intake
from contracts.intake.events import CaseEvent


class CaseFollowers(msgspec.Struct, frozen=True):
    """The reporter of a case, None if it is anonymous, and its supporters 附议人.

    `asked` are the reporters of merged cases, who get a question instead of the news that the case is closed.
    The `submitter` has applied for the reporter, and gets the same messages.
    """

    reporter: UUID | None = None
    supporters: tuple[UUID, ...] = ()
    asked: tuple[UUID, ...] = ()
    submitter: UUID | None = None

    def add_followers(self, other: CaseFollowers) -> CaseFollowers:
        """Return these followers with the reporter and supporters of `other` added as supporters."""
        came = ((other.reporter,) if other.reporter is not None else ()) + other.supporters
        new = tuple(dict.fromkeys(each for each in came if each not in (self.reporter, *self.supporters)))
        asked = tuple(dict.fromkeys(self.asked + other.asked))
        return msgspec.structs.replace(self, supporters=self.supporters + new, asked=asked)

    def merge(self, other: CaseFollowers) -> CaseFollowers:
        """Add the followers of a merged case. Its reporter will be asked whether the problem is fixed."""
        asked = other.asked if other.reporter is None else (*other.asked, other.reporter)
        return self.add_followers(msgspec.structs.replace(other, asked=asked))

    def without(self, account: UUID) -> CaseFollowers:
        """Return these followers without one supporter."""
        return CaseFollowers(
            self.reporter,
            tuple(each for each in self.supporters if each != account),
            tuple(each for each in self.asked if each != account),
            self.submitter,
        )


NOBODY = CaseFollowers()
BEGINNINGS = (intake.CaseReported, intake.CaseSettled)


def build_initial_followers(event: CaseEvent) -> CaseFollowers | None:
    """Return the followers of a new case, or None if the event does not create one."""
    if not isinstance(event, BEGINNINGS):
        return None
    return CaseFollowers(event.reporter_id, submitter=event.submitter_id or None)
