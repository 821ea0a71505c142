"""Why a request about somebody's data is refused. Pure."""

from collections.abc import Iterable

from chassis.refusal import Refusal
from contracts.registry.views.privacy import StillNeeded


class AskedBefore(Refusal):
    """The person has asked for the same, and that is not answered yet."""

    code = "data_asked_before"


class AnotherClerk(Refusal):
    """Whoever has agreed to a deletion cannot confirm it too."""

    code = "another_clerk"


class DataStillNeeded(Refusal):
    """The data cannot be deleted yet; `because` has the reasons, separated by blanks."""

    code = "data_still_needed"

    def __init__(self, because: Iterable[StillNeeded]) -> None:
        super().__init__("", because=" ".join(because))
