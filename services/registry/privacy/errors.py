"""Refusals of data requests. Pure."""

from collections.abc import Iterable

from chassis.refusal import Refusal
from contracts.registry.views.privacy import StillNeeded


class AskedBefore(Refusal):
    """The person already has an unanswered request of the same kind."""

    code = "data_asked_before"


class AnotherClerk(Refusal):
    """The member of staff who approved a deletion cannot also confirm it."""

    code = "another_clerk"


class DataStillNeeded(Refusal):
    """The data cannot be deleted yet; `because` has the reasons, separated by blanks."""

    code = "data_still_needed"

    def __init__(self, because: Iterable[StillNeeded]) -> None:
        super().__init__("", because=" ".join(because))
