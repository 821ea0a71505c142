"""办理方式: whether a case is handled on site or answered in writing. Pure."""

from datetime import datetime

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.intake.commands.corrections import ChangeHandling
from contracts.intake.events import Closure
from services.intake.case.lifecycle.advancing import Outcome, advance
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.states import FOLLOWED_UP, State, Step


def change_handling(case: Case, command: ChangeHandling, principal: Principal, *, now: datetime) -> Outcome:
    """更改办理方式: switch between work on site and a written answer, with a reason. Raises: Invalid."""
    actor = authorize_actor(case, Step.CHANGE_HANDLING, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    row = check_step(case, Step.CHANGE_HANDLING, actor, text=reason)
    # A case that waits for its check counts as handled on site, even if its danger has been dismissed since.
    is_written = case.is_written and case.state is not State.ANSWERED
    if command.written == is_written:
        raise Invalid("the case is handled in this way already; choose the other", field="written")
    changes: dict[str, object] = {"asks_written": command.written}
    # Each target state has an event of its own, with different fields.
    event_fields: dict[str, object]
    if row.target is State.CLOSED:
        # A written answer to an anonymous report leaves nothing to check and nobody to ask.
        event_fields = {"closure": Closure.ANONYMOUS}
        changes |= {"closure": Closure.ANONYMOUS, "closed_at": actor.now}
    elif row.target in FOLLOWED_UP:
        event_fields = {"department": case.work.lead}
    else:
        event_fields = {"lead": case.work.lead}
    detail = {"written": str(command.written).lower(), "reason": reason}
    return advance(case, row, actor, changes=changes, detail=detail, event_fields=event_fields)


DECISIONS = {ChangeHandling: change_handling}
