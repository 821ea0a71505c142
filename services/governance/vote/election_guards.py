"""Guards that apply only to elections. Pure.

Each docstring states a condition. A `require_` guard raises a refusal if it does not hold.
"""

from datetime import timedelta

from chassis.refusal import Conflict, Forbidden
from contracts.governance.views.elections import ELECTING, Office
from contracts.governance.views.rules import Subject
from contracts.vocabulary import Role
from services.governance.vote.errors import (
    NoCandidates,
    NoElection,
    NoRunOff,
    Participated,
    RunOffDiffers,
    RunOffExists,
    TooManySeats,
)
from services.governance.vote.guards import GuardInput, check_not_before

MAX_SEATS = 9
_TO_VOID = timedelta(days=10)
# A ballot holds fifty names, and there are more candidates than seats.
MAX_REPRESENTATIVES = 40


def require_valid_seats(facts: GuardInput) -> None:
    """A committee has one to nine seats, representatives up to forty, and other votes none.

    Raises: TooManySeats, NoElection.
    """
    if facts.subject is Subject.ELECTION:
        most = MAX_REPRESENTATIVES if facts.office is Office.REPRESENTATIVES else MAX_SEATS
        if facts.seats is None or not 1 <= facts.seats <= most:
            raise TooManySeats(field="seats", reason="out_of_range", at_most=most)
    elif facts.seats is not None:
        raise NoElection("only an election has seats", field="seats")


def require_valid_run_off(facts: GuardInput) -> None:
    """An election has at most one run-off, for the seats that it left vacant.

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


def require_election(facts: GuardInput) -> None:
    """The vote is an election or its run-off. Raises: NoElection."""
    if facts.subject not in ELECTING:
        raise NoElection("this vote has no candidates")


def is_round(facts: GuardInput) -> bool:
    """The vote is a round in the election of a whole committee."""
    return facts.is_round


def require_district_or_death(facts: GuardInput) -> None:
    """Only the district withdraws a candidate, unless the candidate has died and has not won.

    Raises: Forbidden.
    """
    if facts.by == Role.COMMITTEE and not facts.has_died:
        raise Forbidden("voting has opened; ask the district to record this withdrawal")


def is_outdated(facts: GuardInput) -> bool:
    """The vote is a run-off that the result of the previous round no longer requires."""
    return facts.is_outdated


def require_voiding_period_over(facts: GuardInput) -> None:
    """If the district has upheld a complaint, its ten days for voiding the vote have passed.

    Raises: TooEarly.
    """
    if facts.complaint_upheld_at is not None:
        check_not_before(facts.complaint_upheld_at + _TO_VOID, facts.now)


def shares_roll(facts: GuardInput) -> bool:
    """The round uses the roll of an earlier round."""
    return facts.shares_roll


def has_own_roll(facts: GuardInput) -> bool:
    """The vote has a roll of its own."""
    return not facts.shares_roll


def require_not_a_round(facts: GuardInput) -> None:
    """The vote is not a round of a committee's election, whose rule is set by the method of election.

    Raises: Conflict.
    """
    if facts.is_round:
        raise Conflict("to change the form of an election, void this round and call the election again")


def require_mandate_unused(facts: GuardInput) -> None:
    """Nobody has voted for the giver of the mandate yet. Raises: Participated."""
    if facts.mandate_used:
        raise Participated


def require_polls_not_open(facts: GuardInput) -> None:
    """The polls have not opened, since only the signing list shows who has voted there.

    This guards the revoking of a proxy's mandate. Once the polling places are open, the proxy may have voted
    on paper already, and the system would not know.

    Raises: Conflict.
    """
    if facts.have_polls_opened:
        raise Conflict("the polls are open; sign the list yourself before your proxy does")


def require_candidates_named(facts: GuardInput) -> None:
    """The candidates of an election have been named. Raises: NoCandidates."""
    if facts.subject in ELECTING and not facts.options:
        raise NoCandidates
