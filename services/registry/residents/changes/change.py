"""Names the change between two states of a person's record. Pure."""

import msgspec

from contracts.changes import Change, PersonStatus
from services.registry.hooks import Whereabouts


class Situation(msgspec.Struct, frozen=True):
    """Whether a person has died, and their home in the district, if any."""

    is_dead: bool
    home: Whereabouts | None
    # True if this situation results from undoing a move.
    is_restored: bool = False

    @property
    def status(self) -> PersonStatus:
        """What the other services are told."""
        if self.is_dead:
            return PersonStatus.DECEASED
        return PersonStatus.MOVED_AWAY if self.home is None else PersonStatus.RESIDENT


def find_change(before: Situation, after: Situation) -> Change | None:
    """Return what has happened, or None if nothing has. A return to the district counts as a move."""
    if before.is_dead != after.is_dead:
        return Change.DEATH if after.is_dead else Change.DEATH_UNDONE
    if after.is_dead or before.home == after.home:
        return None
    if after.home is None:
        return Change.MOVE_AWAY
    if before.home is not None and before.home.community == after.home.community:
        return Change.MOVE_IN_COMMUNITY
    return Change.MOVE_TO_OTHER_COMMUNITY
