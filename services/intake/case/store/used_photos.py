"""Notices that a photo of a result has been used before, in any case."""

from collections.abc import Iterable

from msgspec.structs import replace

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from contracts.vocabulary import Evidence, MediaKind
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.values import Stage

_HEX_DIGITS = 16
_KNOWN = "SELECT fingerprint, true FROM used_photo WHERE fingerprint = ANY(%(keys)s)"
_ADD = "INSERT INTO used_photo SELECT unnest(%(keys)s::text[]) ON CONFLICT DO NOTHING"


class UsedPhotos(Store[str, bool]):
    """The fingerprints of the photos that cases have had."""

    def load_many(self, keys: list[str]) -> dict[str, bool]:
        """Read which of the fingerprints are known."""
        return dict(direct.rows(self.connection, _KNOWN, {"keys": keys}))

    def save_many(self, changes: list[Change[str, bool]]) -> None:
        """Insert the fingerprints in sorted order, so that two transactions cannot deadlock."""
        direct.execute(self.connection, _ADD, {"keys": sorted(each.key for each in changes)})


def list_fingerprints(files: Iterable[Evidence]) -> list[str]:
    """Return the fingerprints of the photos among some files."""
    return [each.sha256[:_HEX_DIGITS] for each in files if each.kind is MediaKind.PHOTO]


def note_photos(outcome: Outcome, before: Case | None, uow: UnitOfWork) -> Outcome:
    """Record the photos that a step adds, and flag the timeline entry if a result's photo was used before."""
    case = outcome.case
    held = () if before is None else before.documents
    if case.documents is held or not outcome.entries:
        return outcome
    used = uow.store(UsedPhotos)
    own = {(each.sha256, each.stage, each.cycle) for each in held}
    added = [each for each in case.documents if (each.sha256, each.stage, each.cycle) not in own]
    is_reused = any(map(used.get, list_fingerprints(each for each in added if each.stage is Stage.RESULT)))
    # Otherwise a department could try out whether somebody's photo is in a confidential report.
    for key in list_fingerprints(
        each for each in added if each.stage is not Stage.REPORT or not case.confidential
    ):
        used.put(key, value=True)
    if not is_reused:
        return outcome
    first, *rest = outcome.entries
    return outcome._replace(entries=(replace(first, detail=first.detail | {"photo_reused": "true"}), *rest))
