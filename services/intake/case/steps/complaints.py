"""投诉工作人员: recognising a complaint about staff, and naming the accused."""

import json
import re
from datetime import datetime
from importlib.resources import files

from msgspec.structs import replace

from chassis.folding import fold_text
from chassis.principal import Principal
from chassis.refusal import Forbidden
from contracts.intake.commands.cases import NameAccused, ReportCase
from contracts.intake.views.cases import Channel
from contracts.procedures import CaseAudience
from contracts.vocabulary import Role, Urgency
from services.intake.case.lifecycle.advancing import Outcome, advance
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By, Step
from services.intake.case.model.values import Accusation
from services.refusals import DepartmentAccused
from services.visibility import adjust_roles

# The report form suggests a complaint by the same words.
_WORDS = json.loads(files("services.intake.suggestion").joinpath("accusations.json").read_bytes())
_ACCUSATION = re.compile("{before}({staff})|({staff}){after}".format_map(_WORDS))
_ROLES = {
    **dict.fromkeys(("调度员", "指导中心", "dispatcher"), Role.DISPATCHER),
    **dict.fromkeys(("督查员", "inspector"), Role.INSPECTOR),
    **dict.fromkeys(("接线员", "话务员"), Role.HOTLINE),
    "档案员": Role.ARCHIVIST,
}


def find_accusation(text: str) -> Accusation | None:
    """Return the accusation against staff that a text seems to make."""
    roles = [_ROLES.get(each[1] or each[2]) for each in _ACCUSATION.finditer(fold_text(text))]
    return Accusation(role=next(filter(None, roles), None)) if roles else None


def flag_report(case: Case, command: ReportCase) -> Case:
    """Hold a new report for the centre if it is, or reads like, a complaint about staff.

    An urgent report that reads like a complaint is marked as confidential instead, so that the work is not
    delayed.
    """
    found = find_accusation(case.report.typed_text)
    if command.complaint or command.accused_role or case.is_complaint:
        case = case.with_changes(confidential_by=By.REPORTER)
    elif found is None:
        return case
    elif case.classification.urgency is Urgency.URGENT:
        return case.with_changes(confidential_by=case.confidential_by or By.DISPATCHER)
    # Whoever takes down a complaint for an unnamed visitor must not get a reporter's hold on it.
    if (
        case.report.is_relayed
        and not command.caller
        and case.report.channel not in {Channel.APP, Channel.WEB}
    ):
        case = case.with_changes(reporter_id=None)
    role = command.accused_role or (found.role if found else None)
    # A district may have retired the category of complaints, and then has to use another.
    is_declared = command.complaint is True and case.is_complaint
    return case.with_changes(accusation=Accusation(role=role, declared=is_declared))


def name_accused(case: Case, command: NameAccused, principal: Principal, *, now: datetime) -> Outcome:
    """设定回避: name the accused. Raises: Forbidden, IllegalTransition, DepartmentAccused, StaleVersion."""
    actor = authorize_actor(case, Step.NAME_ACCUSED, principal, command.expected_version, now=now)
    row = check_step(case, Step.NAME_ACCUSED, actor)
    role, department = command.accused_role, command.accused_department
    if role is Role.INSPECTOR and not adjust_roles(case.restriction, principal).has(role):
        raise Forbidden("only the reporter or an inspector can keep a complaint from the inspectors")
    if department in case.work.departments and case.state in UNRESOLVED:
        raise DepartmentAccused
    by = By.INSPECTOR if principal.has(Role.INSPECTOR) else actor.by
    outcome = advance(
        _set_accused(case, role, department),
        row,
        actor,
        detail={"accused_role": role or "", "accused_department": department or ""},
        event_fields={"lead": case.work.lead, "co_handlers": case.work.co_handlers},
    )
    # Somebody who steps aside does so in their own role.
    return outcome._replace(entries=tuple(replace(each, role=by) for each in outcome.entries))


def _set_accused(case: Case, role: Role | None, department: str | None) -> Case:
    inherited = case.privacy.inherited
    if inherited.audience is CaseAudience.HIDDEN:
        inherited = replace(inherited, accused_role=role, accused_department=department)
    accusation = replace(case.accusation or Accusation(), role=role, department=department)
    return case.with_changes(
        accusation=accusation if case.is_complaint else None,
        privacy=replace(case.privacy, inherited=inherited),
    )
