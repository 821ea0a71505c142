"""上报: creating cases. Pure: the time, reference data and case number are passed in."""

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.lifecycle import Trigger
from chassis.masking import mask_numbers
from chassis.principal import GUEST, Principal, require_account_id
from chassis.refusal import Invalid
from chassis.secrecy import asks_for_secrecy
from contracts.governance.events import ResolutionCertified
from contracts.intake.commands.cases import Allowance, ReportCase, SettleOnSpot
from contracts.intake.events import Closure
from contracts.intake.views.cases import DECIDED_WORK, Channel, Redaction
from contracts.intake.views.danger import DangerStatus
from contracts.procedures import STAFF, Procedure
from contracts.registry.events import UNKNOWN_PLACE, WatchEscalated
from contracts.vocabulary import Evidence, PlaceMention, Urgency
from services.intake.case.access.authority import authorize
from services.intake.case.lifecycle.advancing import Actor, Entry, Outcome, advance, chain_step
from services.intake.case.lifecycle.guard_input import GuardInput, NewReport
from services.intake.case.lifecycle.permissions import check_step
from services.intake.case.lifecycle.table import Row, roles_of, transition
from services.intake.case.model import validation
from services.intake.case.model.case import Case, add_documents, build_case
from services.intake.case.model.categorising import copy_category
from services.intake.case.model.danger import Danger
from services.intake.case.model.privacy import Privacy
from services.intake.case.model.states import By, State, Step
from services.intake.case.model.values import Interests, Stage
from services.intake.case.steps import alarms, complaints, guests, screening
from services.intake.case.steps.classification import classify_by_rule, waits_for_dispatcher
from services.intake.case.steps.local_leads import lacks_lead
from services.intake.case.steps.placing import compute_place
from services.intake.recognition.recogniser import Recognition
from services.intake.reference.values import Area, Category
from services.visibility import AccessScope

_TEXT = "text"
_FOR_OTHERS = frozenset({By.HOTLINE, By.CLERK})
# The words of the resolution stay in governance, and the gateway shows them in place of these.
_CERTIFIED = f"{DECIDED_WORK}具体内容见决议。 Work assigned by a meeting; see its resolution for the details."
# The address stays in registry, which shows it beside the case for as long as that is open.
_NO_SIGN = (
    "邻里守望：一位居民过了约定时间两小时仍未报平安，请立即上门。 "
    "Neighbour watch: no sign of a resident two hours after the agreed time. Please go there now."
)


class ReportContext(NamedTuple):
    """The data looked up for a new case: its number, place and category.

    `mention` is a place that the text names, and that nobody has confirmed. `recognised` is the danger found
    in the text, and `resembles_danger` is true for a near miss. `is_rescue` says whether the category's
    department can rescue.

    `form_of_staff` is true if staff wrote the text, as in an application; such a case does not wait for the
    centre. `join` attaches the case to an open incident, if one matches.
    """

    number: str = ""
    grid: Area | None = None
    category: Category | None = None
    recognised: Recognition | None = None
    is_rescue: bool = False
    resembles_danger: bool = False
    form_of_staff: bool = False
    mention: PlaceMention | None = None
    join: Callable[[Case, Sequence[Entry]], Outcome | None] = lambda _case, _timeline: None


def report(command: ReportCase, principal: Principal, context: ReportContext, *, now: datetime) -> Outcome:
    """上报: create a case, and classify it by rule if the reporter chose a category.

    Unless its category is urgent, a report waits for a dispatcher if it is or resembles a danger to life, is
    confidential or a voice recording, or mentions staff. A guest's report always waits, unless it joins an
    incident.
    """
    category = context.category
    names_complaint = category is not None and category.traits.procedure is Procedure.COMPLAINT
    is_confidential = command.confidential is True or names_complaint
    by = authorize(principal, roles_of(Step.REPORT, None), _build_access_scope(context.grid))
    # A caller cannot see whether the box was ticked.
    is_confidential |= by in _FOR_OTHERS and asks_for_secrecy(command.text, command.address)
    if command.channel is Channel.MEETING:
        raise Invalid("not one of the choices", field="channel")
    evidence = validation.clean_evidence(command.evidence)
    request = NewReport(
        grid=context.grid,
        occurred_at=validation.clean_instant(command.occurred_at, "occurred_at", now=now),
        names_place=bool(context.grid or command.grid_code or command.building or command.household),
        category=category,
        is_danger=command.danger is True or context.recognised is not None,
    )
    text = validation.clean_text(command.text, _TEXT)
    row = check_step(None, Step.REPORT, Actor(by, now), text=text, evidence=evidence, request=request)
    reporter_id = None if command.anonymous else _choose_reporter(command, principal, by)
    case = _create_case(command, context, channel=command.channel, by=by, reporter_id=reporter_id, now=now)
    if is_confidential:
        case = case.with_changes(confidential_by=By.REPORTER)
    if command.for_rescuer:
        case = case.with_changes(redaction=Redaction(text=mask_numbers(text), place=True))
    if not command.anonymous:
        taken_by = principal.account if by is By.CLERK and command.caller else None
        case = case.with_changes(privacy=Privacy(taken_by=taken_by, shared_phone=principal.shares_number))
    case = complaints.flag_report(case, command)
    if case.is_reported_by(principal.account):
        own_roles = tuple(each for each in sorted(STAFF) if principal.has(each))
        case = case.with_changes(interests=Interests(reporter_roles=own_roles))
    case = alarms.flag_report(
        case, context.recognised, ticked=command.danger is True, is_rescue=context.is_rescue, now=now
    )
    case = case.with_danger(resembles=context.resembles_danger)
    if not context.form_of_staff:
        case = screening.screen_report(_add_files(case, evidence), context.grid.staff if context.grid else ())
    detail = _describe_report(command, case, principal)
    # A program needs no anonymity, and may follow what it has reported.
    account = None if command.anonymous and not principal.is_program else require_account_id(principal)
    outcome = record_report(case, row, account=account, evidence=evidence, detail=detail, now=now)
    may_join = not command.allowance or command.may_join is True
    if may_join and (joined := context.join(outcome.case, outcome.entries)):
        joining = _add_flags(outcome, by_guest=principal.is_guest, joins_incident=True)
        return chain_step(joining, lambda _: joined)
    if principal.is_guest:
        case = guests.hold_for_dispatcher(case, command.allowance or None, now=now)
        held = record_report(case, row, account=account, evidence=evidence, detail=detail, now=now)
        return _add_flags(held, by_guest=True, in_flood=command.allowance is Allowance.FLOODED)
    if (
        command.category is None
        or waits_for_dispatcher(outcome.case)
        or _needs_place_review(case)
        or (category is not None and lacks_lead(case, category))
        or (case.danger.is_active and category is None)
    ):
        return outcome
    classified = classify_by_rule(outcome.case, category, now=now)
    return chain_step(
        outcome, lambda _: alarms.mark_as_rescue(classified) if alarms.is_confirmed(case) else classified
    )


def _needs_place_review(case: Case) -> bool:
    """Return whether a dispatcher must settle a report's place first. An urgent report does not wait."""
    if case.classification.urgency is Urgency.URGENT:
        return False
    resident_gave_no_place = case.report.reported_by is By.RESIDENT and case.place.grid == UNKNOWN_PLACE
    return resident_gave_no_place or case.place.mention is not None


def _add_files(case: Case, evidence: tuple[Evidence, ...]) -> Case:
    return case.with_changes(documents=add_documents(case, evidence, Stage.REPORT))


def _describe_report(command: ReportCase, case: Case, principal: Principal) -> dict[str, str]:
    detail = {
        "channel": case.report.channel,
        "category": case.classification.category,
        "place_in_doubt": "true" if command.place_in_doubt else None,
        "separate": "true" if command.separate else None,
        "guest": principal.scope[GUEST] if principal.is_guest else None,
    }
    return {name: value for name, value in detail.items() if value is not None}


def _add_flags(outcome: Outcome, **flags: bool) -> Outcome:
    return outcome._replace(events=tuple(msgspec.structs.replace(each, **flags) for each in outcome.events))


def _choose_reporter(command: ReportCase, principal: Principal, by: By) -> UUID:
    """Return the reporter's account; hotline staff and clerks may name a phone caller. Raises: Invalid."""
    account = require_account_id(principal)
    if not command.caller:
        return account
    if by not in _FOR_OTHERS:
        raise Invalid("only the hotline and the window report for somebody else", field="caller")
    return command.caller


def settle_on_spot(
    command: SettleOnSpot, principal: Principal, context: ReportContext, *, now: datetime
) -> Outcome:
    """当场解决: a grid worker reports and closes a case in one step, with the resident's confirmation."""
    by = authorize(principal, roles_of(Step.SETTLE_ON_SPOT, None), _build_access_scope(context.grid))
    before, after = validation.clean_evidence(command.before), validation.clean_evidence(command.after)
    evidence = validation.clean_evidence((*before, *after))
    request = NewReport(
        grid=context.grid,
        occurred_at=validation.clean_instant(command.occurred_at, "occurred_at", now=now),
        category=context.category,
        before=before,
        confirmed=command.confirmed,
    )
    text = validation.clean_text(command.text, _TEXT)
    row = check_step(None, Step.SETTLE_ON_SPOT, Actor(by, now), text=text, evidence=after, request=request)
    account = require_account_id(principal)
    case = _create_case(command, context, channel=Channel.APP, by=by, reporter_id=account, now=now)
    documents = add_documents(case, before, Stage.REPORT) + add_documents(case, after, Stage.RESULT)
    return advance(
        case,
        row,
        Actor(by, now, account),
        changes={"documents": documents, "closure": Closure.SELF, "closed_at": now},
        detail={"category": command.category, "channel": case.report.channel},
        event_fields={
            "closure": Closure.SELF,
            "channel": case.report.channel,
            "reported_by": by,
            "occurred_at": case.report.occurred_at,
            "evidence": evidence,
        },
    )


def create_from_resolution(fact: ResolutionCertified, context: ReportContext, *, now: datetime) -> Outcome:
    """Create a case from a meeting's certified resolution, and classify it by rule.

    Without a category in the `context`, a dispatcher classifies it.
    """
    row = transition(
        None, Step.RESOLUTION_CERTIFIED, GuardInput(Actor(By.GOVERNANCE, now), None), kind=Trigger.FACT
    )
    assert row is not None, "the case does not exist yet"
    command = ReportCase(
        command_id=fact.resolution_id,
        case_id=fact.case_id,
        grid=fact.grid,
        text=_CERTIFIED,
        typed_from=len(_CERTIFIED),
        occurred_at=fact.at,
        channel=Channel.MEETING,
    )
    case = _create_case(
        command, context, channel=command.channel, by=By.GOVERNANCE, reporter_id=fact.owner_id, now=now
    )
    detail = {
        "resolution_id": str(fact.resolution_id),
        "meeting_id": str(fact.meeting_id),
        **({} if context.category is None else {"category": fact.category}),
    }
    outcome = record_report(case, row, account=fact.owner_id, evidence=(), detail=detail, now=now)
    if context.category is None or (not fact.lead and lacks_lead(case, context.category)):
        return outcome
    return chain_step(
        outcome,
        lambda reported: classify_by_rule(
            reported, context.category, now=now, lead=fact.lead or None, due_on=fact.due_on
        ),
    )


def create_from_watch(fact: WatchEscalated, context: ReportContext, *, now: datetime) -> Outcome:
    """Create a case from an escalated watch; a dispatcher classifies it if its category has expired."""
    command = ReportCase(
        command_id=fact.case_id,
        case_id=fact.case_id,
        text=_NO_SIGN,
        typed_from=len(_NO_SIGN),
        occurred_at=min(fact.at, now),
        channel=Channel.DOOR,
    )
    request = NewReport(context.grid, command.occurred_at)
    row = check_step(None, Step.REPORT, Actor(By.SYSTEM, now), text=command.text, request=request)
    case = _create_case(command, context, channel=command.channel, by=By.SYSTEM, reporter_id=None, now=now)
    detail = {
        "channel": case.report.channel,
        **({} if case.classification.category is None else {"category": case.classification.category}),
    }
    alerted = case.with_changes(
        danger=Danger(is_active=True, status=DangerStatus.ALERTED),
        privacy=Privacy(shared=True),
        watch_building=fact.building or None,
    )
    outcome = record_report(alerted, row, account=None, evidence=(), detail=detail, now=now)
    if context.category is None:
        return outcome
    return chain_step(outcome, lambda reported: classify_by_rule(reported, context.category, now=now))


def create_for_incident(
    incident_id: UUID, text: str, context: ReportContext, *, lead: str, now: datetime
) -> Outcome:
    """Create and classify the main case of an incident, which has no reporter."""
    command = ReportCase(
        command_id=incident_id, case_id=incident_id, text=text, occurred_at=now, channel=Channel.WEB
    )
    row = check_step(
        None, Step.REPORT, Actor(By.SYSTEM, now), text=text, request=NewReport(context.grid, now)
    )
    case = _create_case(command, context, channel=command.channel, by=By.SYSTEM, reporter_id=None, now=now)
    main = case.with_changes(incident_id=incident_id)
    detail = {"channel": case.report.channel, "category": case.classification.category or ""}
    outcome = record_report(main, row, account=None, evidence=(), detail=detail, now=now)
    return chain_step(
        _add_flags(outcome, is_incident=True),
        lambda reported: classify_by_rule(reported, context.category, lead=lead, now=now),
    )


def _build_access_scope(grid: Area | None) -> AccessScope:
    if grid is None or not grid.is_local:
        return AccessScope(grid=None, community=None)
    return AccessScope(grid=grid.code, community=grid.community)


def _create_case(
    command: ReportCase | SettleOnSpot,
    context: ReportContext,
    *,
    channel: Channel,
    by: By,
    reporter_id: UUID | None,
    now: datetime,
) -> Case:
    grid, category = context.grid, context.category
    assert grid is not None, "a report with a wrong place is refused"
    return build_case(
        case_id=command.case_id,
        number=context.number,
        state=State.REPORTED,
        grid=grid.code,
        community=grid.community,
        mention=context.mention,
        text=validation.clean_text(command.text, _TEXT),
        typed_from=(isinstance(command, ReportCase) and command.typed_from) or 0,
        **compute_place(
            command.found_place or None,
            validation.clean_address(command.address),
            validation.clean_point(command.point),
        ),
        occurred_at=validation.clean_instant(command.occurred_at, "occurred_at", now=now),
        channel=channel,
        reported_by=by,
        reporter_id=reporter_id,
        reported_at=now,
        updated_at=now,
        state_since=now,
        **copy_category(category),
    )


def record_report(
    case: Case,
    row: Row,
    *,
    account: UUID | None,
    evidence: tuple[Evidence, ...],
    detail: dict[str, str],
    now: datetime,
) -> Outcome:
    """Apply the report step to a newly built case."""
    return advance(
        case,
        row,
        Actor(case.report.reported_by, now, account),
        changes={"documents": add_documents(case, evidence, Stage.REPORT)},
        detail=detail,
        event_fields={
            "channel": case.report.channel,
            "reported_by": case.report.reported_by,
            "wordless": not case.report.text,
            "suspected": case.danger.status is DangerStatus.SUSPECTED,
            "occurred_at": case.report.occurred_at,
            "evidence": evidence,
        },
    )
