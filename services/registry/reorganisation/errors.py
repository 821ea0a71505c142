"""Why a step of a reorganisation is refused. Pure."""

from chassis.refusal import Refusal


class UnfitPlan(Refusal):
    """A plan does not fit the district; `why` is a key of `contracts.plan_faults`."""

    code = "unfit_plan"

    def __init__(self, item: object, why: str) -> None:
        super().__init__(item=str(item), why=why)
        self.item, self.why = str(item), why


class AnotherReorganisation(Refusal):
    """One reorganisation at a time waits for its day."""

    code = "another_reorganisation"


class HandoverOpen(Refusal):
    """Something has not been handed over yet."""

    code = "handover_open"


class TooEarly(Refusal):
    """Comments are still taken."""

    code = "too_early"
