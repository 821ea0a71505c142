"""Reports violence or a danger in a dispute as a separate case. Pure.

Violence must never be handled by mediation alone (人民调解法 25).
"""

from datetime import datetime

from msgspec.structs import replace

from contracts.intake.views.cases import Redaction
from contracts.limits import MAX_TEXT_LENGTH
from services.intake.case.lifecycle.advancing import Outcome, chain_step
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import copy_category
from services.intake.case.model.states import By
from services.intake.case.model.values import Interests
from services.intake.case.steps import alarms, splitting
from services.intake.case.steps.classification import classify_by_rule
from services.intake.case.steps.splitting import SecondCase
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Category

# What the police read until a dispatcher has written more.
FOR_POLICE = (
    "社区在调解纠纷时得知有暴力或威胁，请到场了解，详情请联系区指导中心。 "
    "A mediator has learnt of violence or threats here. Please attend; the guidance centre has the details."
)


def report(
    dispute: Case, second: SecondCase, category: Category | None, found: Recognition | None, *, now: datetime
) -> Outcome:
    """Report what a mediator has heard; without a `category` it waits for a dispatcher.

    The new case is confidential and has no reporter, because the dispute's reporter may be the aggressor.
    """
    source = dispute.with_changes(
        reported_by=By.SYSTEM,
        reporter_id=None,
        reported_at=now,
        occurred_at=now,
        interests=Interests(),
        privacy=replace(dispute.privacy, taken_by=None),
        confidential_by=By.DISPATCHER,
    )
    text = f"{second.text}\n{dispute.report.text}".strip()[:MAX_TEXT_LENGTH]
    # A sibling would share the dispute's confidentiality, and the parties would notice.
    case = splitting.build_second_case(source, second._replace(text=text)).with_changes(
        split_with=(), accusation=None
    )
    if category is not None:
        redaction = Redaction(text=FOR_POLICE)
        case = case.with_changes(**copy_category(category), redaction=redaction)
    reported = splitting.record_second(
        alarms.flag_report(case, found, now=now), dispute, second.grid, (), now=now
    )
    if category is None:
        return reported
    return chain_step(reported, lambda case: classify_by_rule(case, category, now=now))
