"""How staff reach the reporter: by phone where that is safe, or by asking a question. Pure."""

import re
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from chassis.masking import find_phones
from chassis.principal import Principal
from contracts.intake.commands.cases import AskByDepartment
from contracts.procedures import Procedure
from services.intake.case.access.authority import authorize
from services.intake.case.lifecycle.advancing import Entry, Outcome, advance
from services.intake.case.lifecycle.permissions import authorize_actor, check_step, list_roles
from services.intake.case.model import validation
from services.intake.case.model.absence import get_reporter_to_contact, is_reporter_absent
from services.intake.case.model.case import Case
from services.intake.case.model.errors import NoLiveDanger, PhoneWithheld, ReporterUnknown
from services.intake.case.model.states import UNRESOLVED, By, Step

# What is said of public bodies and their staff, whichever name people use for them.
_MISCONDUCT = re.compile(
    "不作为|乱作为|推诿|扯皮|踢皮球|敷衍|态度.{0,3}(差|恶劣|不好|蛮横)|乱收费|乱罚款|吃拿卡要|索贿|受贿|徇私|包庇"
    "|(野蛮|暴力|违规)执法|打击报复|misconduct|brib|corrupt|negligen|\\brude",
    re.IGNORECASE,
)
_CONTACT = re.compile(
    r"(?:联系电话|联系方式|contact number)[\s:：是为]{0,3}([\d\s+()\-]{7,20})", re.IGNORECASE
)
_COMPLAINT = re.compile("投诉|举报|控告|告状")


def ask(case: Case, command: AskByDepartment, principal: Principal, *, now: datetime) -> Outcome:
    """询问上报人: a department asks the reporter a question. The work and its time limit are not paused."""
    actor = authorize_actor(case, Step.ASK_BY_DEPARTMENT, principal, command.expected_version, now=now)
    question = validation.clean_text(command.question, "question")
    return advance(
        case,
        check_step(case, Step.ASK_BY_DEPARTMENT, actor, text=question),
        actor,
        changes={"question": question, "answer": None},
        detail={"question": question, "department": principal.department or ""},
        event_fields={"relayed": case.may_miss_questions and not is_reporter_absent(case)},
    )


def get_reporter_to_ring(case: Case, *, department_name: str, is_responsible: bool) -> UUID:
    """Return the account of a reporter whom a department may ring.

    `is_responsible` is true if the case's category is the department's own. If a petition has gone to any
    other department, the petition is about that department, so the number is withheld. Raises:
    ReporterUnknown, PhoneWithheld.
    """
    if case.report.reporter_id is None:
        raise ReporterUnknown
    if is_kept_from_department(case, department_name=department_name, is_responsible=is_responsible):
        raise PhoneWithheld
    return get_reporter_to_contact(case)


def is_kept_from_department(case: Case, *, department_name: str, is_responsible: bool) -> bool:
    """Return whether a department must not learn who is behind a case."""
    is_petitioned = case.procedure is Procedure.PETITION and not is_responsible
    return case.confidential or is_petitioned or complains_about(_join_texts(case), department_name)


def find_stated_phone(case: Case, timeline: Sequence[Entry]) -> str | None:
    """Return the last phone number in the reporter's answers, or else a contact number in their own text.

    Departments see these texts without the number.
    """
    answers = (each.detail.get("answer", "") for each in timeline if each.step is Step.ANSWER_QUESTION)
    own = "\n".join(
        (case.report.text, *(each.text for each in case.report.additions if each.role == By.REPORTER))
    )
    stated = [phone for each in (*_CONTACT.findall(own), *answers) for phone in find_phones(each)]
    return stated[-1] if stated else None


def get_reporter_in_danger(case: Case, principal: Principal, *, awaits_help: bool = False) -> UUID:
    """Return the reporter's account, so that they can be rung until a department has answered the danger.

    A dispatcher may ring the reporter. The grid's worker may too, unless the report is private. The same
    holds while a help request waits for a dispatcher (`awaits_help`).

    Raises: Forbidden, ForeignGrid, NoLiveDanger, ReporterUnknown, PhoneWithheld.
    """
    by = authorize(principal, frozenset({By.DISPATCHER, By.GRID_WORKER}), case.access_scope)
    if not (awaits_help or (case.danger.is_active and case.state in UNRESOLVED)):
        raise NoLiveDanger
    if (case.confidential or case.audience) and by is not By.DISPATCHER:
        raise PhoneWithheld
    return get_reporter_to_contact(case)


def get_caller_with_question(case: Case, principal: Principal) -> UUID:
    """Return the account of a reporter who may have no way to read an open question.

    Any member of staff who may enter the answer may ring them.

    Raises: Forbidden, ForeignGrid, PhoneWithheld, ReporterUnknown.
    """
    authorize(
        principal,
        list_roles(case, Step.ANSWER_QUESTION, principal.account) - {By.REPORTER},
        case.access_scope,
    )
    if not (case.may_miss_questions and case.report.question_open):
        raise PhoneWithheld
    return get_reporter_to_contact(case)


def complains_about(words: str, department_name: str) -> bool:
    """Return whether a text may be a complaint about a department; in doubt, return True.

    Short forms of the name match too: its first character and a later one, as 城管 for 城市管理局.
    """
    first, rest = department_name[:1], department_name[1:]
    is_named = not rest or any(f"{first}{each}" in words for each in rest)
    return bool(_MISCONDUCT.search(words) or (is_named and _COMPLAINT.search(words)))


def _join_texts(case: Case) -> str:
    return "\n".join((case.report.text, *case.report.later_words))


DECISIONS = {AskByDepartment: ask}
