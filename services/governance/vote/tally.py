"""Tallies ballots by heads and by area, in whole numbers. Pure."""

from collections.abc import Iterable, Sequence

import msgspec

from services.governance.vote.ballot import Ballot


class Total(msgspec.Struct, frozen=True, kw_only=True):
    """A number of ballots, and their area in 0.01 m2 (zero where areas have no weight)."""

    heads: int = 0
    area_hundredths_m2: int = 0

    def add_ballot(self, ballot: Ballot) -> Total:
        """Return the total with one more ballot."""
        return Total(
            heads=self.heads + 1, area_hundredths_m2=self.area_hundredths_m2 + ballot.area_hundredths_m2
        )

    def add_total(self, other: Total) -> Total:
        """Return the sum of this total and another."""
        return Total(
            heads=self.heads + other.heads,
            area_hundredths_m2=self.area_hundredths_m2 + other.area_hundredths_m2,
        )


class Tally(msgspec.Struct, frozen=True, kw_only=True):
    """The totals of a count: all ballots, each option in order, and invalid ballots."""

    all: Total
    options: dict[str, Total]
    invalid: Total


def tally(ballots: Iterable[Ballot], options: Sequence[str]) -> Tally:
    """Count ballots. Raises: KeyError for an unknown option, which casting has already ruled out."""
    whole, invalid = Total(), Total()
    by_option = dict.fromkeys(options, Total())
    for ballot in ballots:
        whole = whole.add_ballot(ballot)
        for option in ballot.choice:
            by_option[option] = by_option[option].add_ballot(ballot)
        if not ballot.choice:
            invalid = invalid.add_ballot(ballot)
    return Tally(all=whole, options=by_option, invalid=invalid)
