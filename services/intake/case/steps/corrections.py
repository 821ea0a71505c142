"""更正地点: a case that was reported at the wrong place is put right. Pure."""

from datetime import datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import CorrectPlace
from services.distance import distance_m
from services.intake.case import validation
from services.intake.case.case import Case, Decided, advance, mover_of
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import Step, transition
from services.intake.reference.values import Grid


def correct_place(
    case: Case, asked: CorrectPlace, principal: Principal, grid: Grid | None, *, now: datetime
) -> Decided:
    """更正地点: the state stays. The timeline says what was changed, and not where the case is."""
    mover = mover_of(case, Step.CORRECT_PLACE, principal, asked.expected_version, now=now)
    reason = validation.cleaned(asked.reason, "reason")
    point = validation.checked_point(asked.point)
    address = None if asked.address is None else validation.checked_address(asked.address)
    given: dict[str, object] = {"point": point, "address": address, "grid": asked.grid}
    changes = {name: new for name, new in given.items() if new is not None and new != getattr(case, name)}
    facts = Facts(by=mover.by, now=now, text=reason, grid=grid, corrected=frozenset(changes))
    row = transition(case.state, Step.CORRECT_PLACE, facts)
    detail = {"reason": reason, "changed": ",".join(changes)}
    if "grid" in changes and grid is not None:
        changes["community"] = grid.community
        detail["grid"] = grid.code
    if point is not None and case.point is not None:
        detail["moved_m"] = str(round(distance_m(case.point, point)))
    from_grid = case.grid if "grid" in changes else None
    return advance(case, row, mover, changes=changes, detail=detail, event_fields={"from_grid": from_grid})
