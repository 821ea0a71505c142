"""The conditions of a case's steps that are about places. Pure."""

from chassis.refusal import NotFound
from services.distance import distance_m
from services.intake.case.errors import TooFarAway
from services.intake.case.guards import VISIBLE_KINDS, Facts, check_length
from services.refusals import EvidenceMissing, UnknownGrid

REACH_M = 200.0


def from_afar(facts: Facts) -> bool:
    """Return whether an event or component with a point is checked elsewhere, or nobody knows where."""
    if facts.kind not in VISIBLE_KINDS or facts.place is None:
        return False
    return facts.own_point is None or distance_m(facts.place, facts.own_point) > REACH_M


def within_reach(facts: Facts) -> None:
    """The grid worker is within 200 m of an event or component with a point, or says why not.

    Raises: EvidenceMissing, TooFarAway, TextTooShort, TextTooLong.
    """
    if not from_afar(facts):
        return
    if facts.afar_reason:
        check_length(facts.afar_reason)
    elif facts.own_point is None:
        raise EvidenceMissing(missing="point")
    else:
        raise TooFarAway(reach_m=REACH_M)


def public_matter(facts: Facts) -> None:
    """An event or a component, which is not confidential. Raises: NotFound."""
    if facts.kind not in VISIBLE_KINDS or facts.confidential:
        raise NotFound


def new_grid_known(facts: Facts) -> None:
    """A new grid exists. Raises: UnknownGrid."""
    if "grid" in facts.corrected and facts.grid is None:
        raise UnknownGrid


def another_place(facts: Facts) -> None:
    """A point, an address or a grid that is another one. Raises: EvidenceMissing."""
    if not facts.corrected:
        raise EvidenceMissing(missing="place")
