"""分类: a case gets its category and its departments, by rule or from a dispatcher. Pure."""

from datetime import date, datetime

from chassis.principal import Principal
from chassis.refusal import Invalid
from contracts.intake.commands.corrections import CorrectCategory
from contracts.intake.events import Classifier
from contracts.procedures import Procedure
from contracts.vocabulary import Urgency
from services.intake.case.lifecycle import procedure_guards
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance
from services.intake.case.lifecycle.guard_input import NewCategory
from services.intake.case.lifecycle.permissions import authorize_actor, check_step
from services.intake.case.model import validation
from services.intake.case.model.case import Case
from services.intake.case.model.categorising import copy_category, is_category_of, keep_traits
from services.intake.case.model.errors import PrivateCategory
from services.intake.case.model.states import UNRESOLVED, By, Step
from services.intake.case.steps.local_leads import choose_lead, lacks_lead
from services.intake.case.steps.screening import mark_as_read
from services.intake.reference.values import Category
from services.refusals import DepartmentAccused


def waits_for_dispatcher(case: Case) -> bool:
    """Return whether a report needs a dispatcher, and must not be classified by rule.

    A complaint, a petition's review and a danger without directions always do. These do unless they are
    urgent: a danger or a report that resembles one, a confidential or spoken report, and a report that may
    accuse staff.
    """
    is_delicate = case.danger.needs_reader or case.confidential or case.unheard or case.may_accuse_unread
    if case.is_complaint or case.recused or case.lacks_directions:
        return True
    return is_delicate and case.classification.urgency not in {None, Urgency.URGENT}


def classify_by_rule(
    case: Case,
    category: Category | None,
    *,
    now: datetime,
    lead: str | None = None,
    due_on: date | None = None,
) -> Outcome:
    """分类 by rule: the department responsible for the category and the place takes the lead.

    If `lead` is given, it leads instead, and may return the order. `due_on` replaces the category's time
    limit.
    """
    return apply_classification(
        case, NewCategory(category), Actor(By.RULE, now), lead=lead, co_handlers=(), due_on=due_on
    )


def classify_automatically(case: Case, category: Category, *, lead: str, now: datetime) -> Outcome:
    """自动派单: classify a case as the trained model suggests.

    The lead is not designated, so it may return the order.
    """
    actor = Actor(By.RULE, now)
    category = keep_traits(case, category)
    lead = choose_lead(case, category, usual=lead)
    return advance(
        case,
        check_step(case, Step.CLASSIFY, actor, request=NewCategory(category)),
        actor,
        changes=_compute_category_changes(case, category) | mark_as_read(case) | {"lead": lead},
        detail={"category": category.code, "lead": lead, "co_handlers": "", "automatic": "true"},
        event_fields={"lead": lead, "co_handlers": (), "designated": False, "by": Classifier.RULE},
    )


def apply_classification(
    case: Case,
    choice: NewCategory,
    actor: Actor,
    *,
    lead: str | None,
    co_handlers: tuple[str, ...],
    due_on: date | None = None,
) -> Outcome:
    """Classify a case as `choice.category`; `lead` defaults to the category's lead at the case's place."""
    row = check_step(case, Step.CLASSIFY, actor, request=choice)
    category = choice.category
    assert category is not None, "a classification without a known category is refused"
    if actor.by is By.RULE:
        category = keep_traits(case, category)
    if actor.by is not By.RULE and not (lead or category.learned_lead) and lacks_lead(case, category):
        raise Invalid("this category has no lead yet; choose one", field="lead")
    chosen = lead or choose_lead(case, category)
    is_local = any(each.code == chosen for each in category.local_leads)
    # The first lead of a category is no ruling between departments, so it may return the order.
    is_usual = is_local or (category.is_unassigned and category.learned_lead in {None, chosen})
    _check_departments(case, category, chosen, co_handlers, by=actor.by)
    by_whom = Classifier.RULE if actor.by is By.RULE else Classifier.DISPATCHER
    changes = _compute_category_changes(case, category)
    written = {"written": "true"} if case.with_changes(**changes).is_written else {}
    return advance(
        case,
        row,
        actor,
        changes=changes | mark_as_read(case) | {"lead": chosen, "co_handlers": co_handlers},
        detail={"category": category.code, "lead": chosen, "co_handlers": ",".join(co_handlers), **written},
        event_fields={
            "lead": chosen,
            "co_handlers": co_handlers,
            "designated": lead is not None and actor.by is not By.RULE and not is_usual,
            "by": by_whom,
            "due_on": due_on or _get_review_due(case),
        },
    )


def _get_review_due(case: Case) -> date | None:
    """Return the last day for answering a petition's review, for which the law gives less time; else None."""
    petition = case.proceeding.petition if case.proceeding else None
    return petition.answer_by if petition and petition.review_of else None


def correct_category(
    case: Case,
    command: CorrectCategory,
    principal: Principal,
    category: Category | None,
    *,
    unknown_departments: tuple[str, ...] = (),
    now: datetime,
) -> Outcome:
    """更正类别: a dispatcher corrects the category or the departments, with a reason."""
    actor = authorize_actor(case, Step.CORRECT_CATEGORY, principal, command.expected_version, now=now)
    reason = validation.clean_text(command.reason, "reason")
    choice = NewCategory(category, unknown_departments)
    return _apply_correction(
        case, choice, actor, lead=command.lead, co_handlers=command.co_handlers, reason=reason
    )


def correct_by_rule(
    case: Case, category: Category, *, lead: str | None = None, taken_from: str | None = None, now: datetime
) -> Outcome:
    """更正类别: correct the category by rule, when a property company or street office may not keep it.

    `taken_from` is the street office from which a reorganisation takes the case.
    """
    actor = Actor(By.RULE, now)
    return _apply_correction(
        case, NewCategory(category), actor, lead=lead, co_handlers=None, taken_from=taken_from
    )


def _apply_correction(
    case: Case,
    choice: NewCategory,
    actor: Actor,
    *,
    lead: str | None,
    co_handlers: tuple[str, ...] | None,
    reason: str = "",
    taken_from: str | None = None,
) -> Outcome:
    """Change the category. The departments change when dispatch reports that it has offered the order."""
    category = choice.category
    is_led = category is not None and not category.is_unassigned and case.state in UNRESOLVED
    own = category.department if category and is_led else case.work.lead
    chosen = lead or own or ""
    helpers = (
        tuple(each for each in case.work.co_handlers if each != chosen)
        if co_handlers is None
        else co_handlers
    )
    same_departments = (chosen, set(helpers)) == (case.work.lead, set(case.work.co_handlers))
    unchanged = same_departments and is_category_of(case, category)
    row = check_step(
        case, Step.CORRECT_CATEGORY, actor, text=reason, request=choice._replace(changes_nothing=unchanged)
    )
    assert category is not None, "a correction without a known category is refused"
    if actor.by is By.RULE or not same_departments:
        category = keep_traits(case, category)
    _check_departments(case, category, chosen, helpers, by=actor.by)
    if not (same_departments or case.state in UNRESOLVED):
        raise Invalid("the department has answered; only the category can change", field="lead")
    detail = {"category": category.code, "from_category": case.classification.category or "", "lead": chosen}
    if helpers:
        detail["co_handlers"] = ",".join(helpers)
    if taken_from:
        detail["taken_from"] = taken_from
    return advance(
        case,
        row,
        actor,
        changes=_compute_category_changes(case, category),
        detail=detail | ({"reason": reason} if reason else {}),
        event_fields={"lead": chosen, "co_handlers": helpers},
    )


def _compute_category_changes(case: Case, category: Category) -> dict[str, object]:
    """Return the field changes for a category; a former complaint stays confidential. Raises: Invalid."""
    if case.is_incident and not category.may_be_incident:
        raise PrivateCategory(field="category")
    changes = copy_category(category)
    if case.is_complaint:
        changes["confidential_by"] = case.confidential_by or By.DISPATCHER
    if category.traits.procedure is not Procedure.COMPLAINT:
        if case.accusation and case.accusation.declared:
            raise Invalid(
                "the reporter has made this a complaint; keep that category, and split off any other matter",
                field="category",
            )
        changes["accusation"] = None
    return changes


def _check_departments(
    case: Case, category: Category, lead: str, co_handlers: tuple[str, ...], *, by: By
) -> None:
    if lead in co_handlers or len(set(co_handlers)) < len(co_handlers):
        raise Invalid("name each department once, as the lead or as a co-handler", field="co_handlers")
    classified = case.with_changes(**_compute_category_changes(case, category))
    if case.state not in UNRESOLVED:
        return
    if any(map(classified.restriction.bars, (lead, *co_handlers))):
        raise DepartmentAccused
    # A rule that follows a danger must not fail. Dispatch takes no result from a recused lead.
    if by is not By.RULE:
        procedure_guards.check_reviewers(classified, (lead, *co_handlers))
