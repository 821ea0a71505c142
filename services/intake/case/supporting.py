"""附议: somebody joins an open case instead of reporting it again. Pure."""

from datetime import datetime

from chassis.principal import Principal
from contracts.intake.commands.cases import SupportCase
from services.intake.case.authority import own_account
from services.intake.case.case import advance, mover_of
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import Step, transition
from services.intake.case.steps.merging import MergeOutcome, SupportedCase, Supporter


def support(
    joined: SupportedCase, asked: SupportCase, principal: Principal, *, now: datetime
) -> MergeOutcome | None:
    """附议: the state stays; None for its reporter and for who supports the case already."""
    case = joined.case
    mover = mover_of(case, Step.SUPPORT, principal, asked.expected_version, now=now)
    facts = Facts(by=mover.by, now=now, kind=case.kind, confidential=case.confidential)
    row = transition(case.state, Step.SUPPORT, facts)
    account = own_account(principal)
    if account in {case.reporter_id, *(each.account_id for each in joined.supporters)}:
        return None
    new = Supporter(account_id=account, since=now, from_case=case.case_id)
    decided = advance(case, row, mover, changes={}, detail={}, event_fields={"supporter_id": account})
    return MergeOutcome(decided, (*joined.supporters, new))
