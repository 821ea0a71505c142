"""Why a step of a reorganisation is refused. Pure."""

from chassis.refusal import Refusal


class InvalidPlan(Refusal):
    """A plan does not fit the district; `why` is a key of `contracts.plan_faults`."""

    code = "unfit_plan"

    def __init__(self, item: object, why: str) -> None:
        super().__init__(item=str(item), why=why)
        self.item = str(item)
        self.why = why


class AnotherReorganisation(Refusal):
    """Another reorganisation is already approved and not yet in force."""

    code = "another_reorganisation"


class HandoverOpen(Refusal):
    """Some items of the handover are not signed yet."""

    code = "handover_open"


class TooEarly(Refusal):
    """The period for comments has not ended."""

    code = "too_early"
