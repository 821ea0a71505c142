"""The conditions that elections add to the steps of a vote. Pure."""

from contracts.governance.views.elections import ELECTING
from contracts.governance.views.rules import Subject
from services.governance.vote.errors import (
    NoCandidates,
    NoElection,
    NoRunOff,
    Participated,
    RunOffDiffers,
    RunOffExists,
    TooManySeats,
)
from services.governance.vote.guards import Facts

MOST_SEATS = 9


def seats_are_an_elections(facts: Facts) -> None:
    """An election has one to nine seats, any other vote none. Raises: TooManySeats, NoElection."""
    if facts.subject is Subject.ELECTION:
        if facts.seats is None or not 1 <= facts.seats <= MOST_SEATS:
            raise TooManySeats(field="seats", at_most=MOST_SEATS)
    elif facts.seats is not None:
        raise NoElection(field="seats")


def runs_off_what_was_left(facts: Facts) -> None:
    """An election has one run-off, for the seats that it has left.

    Raises: NoRunOff, RunOffDiffers, RunOffExists.
    """
    if facts.differs is not None:
        raise RunOffDiffers(field=facts.differs)
    if facts.subject is not Subject.RUN_OFF:
        return
    if facts.left is None:
        raise NoRunOff
    if facts.run_off_exists:
        raise RunOffExists


def is_an_election(facts: Facts) -> None:
    """The vote is an election or its run-off. Raises: NoElection."""
    if facts.subject not in ELECTING:
        raise NoElection("this vote has no candidates")


def mandate_unused(facts: Facts) -> None:
    """Nobody has voted for the giver of the mandate yet. Raises: Participated."""
    if facts.mandate_used:
        raise Participated


def candidates_named(facts: Facts) -> None:
    """The candidates of an election have been named. Raises: NoCandidates."""
    if facts.subject in ELECTING and not facts.options:
        raise NoCandidates
