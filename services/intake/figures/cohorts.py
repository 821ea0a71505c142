"""How a category's cases are counted. Pure."""

from enum import StrEnum

from contracts.categories import Flag, Traits
from contracts.procedures import Procedure


class CountedAs(StrEnum):
    """Whether a case counts in the headline figures, or apart from them."""

    ORDINARY = "ordinary"
    DISPUTE = "dispute"
    PETITION = "petition"

    @classmethod
    def of(cls, traits: Traits) -> CountedAs:
        """Return how a case with these traits is counted.

        A complaint about staff always counts as a petition, since a missed limit would name its department.
        """
        if traits.procedure is Procedure.COMPLAINT:
            return cls.PETITION
        if traits.has(Flag.COUNTED_AS_DISPUTE):
            return cls.DISPUTE
        return cls.PETITION if traits.has(Flag.COUNTED_AS_PETITION) else cls.ORDINARY
