"""分类: a case gets its category and its departments, by rule or from a dispatcher. Pure."""

from datetime import datetime

from chassis.refusal import Invalid
from contracts.intake.events import Classifier
from contracts.vocabulary import Urgency
from services.intake.case.case import Actor, Case, Outcome, advance
from services.intake.case.guards import GuardInput
from services.intake.case.lifecycle import By, Step, transition
from services.intake.reference.values import Category


def waits_for_dispatcher(case: Case) -> bool:
    """Return whether a categorised report still needs a dispatcher: non-urgent danger or confidential."""
    return (case.danger or case.confidential) and case.urgency not in {None, Urgency.URGENT}


def classify_by_rule(case: Case, category: Category | None, *, now: datetime) -> Outcome:
    """分类 by rule: the department responsible for the category takes the lead."""
    facts = GuardInput(by=By.RULE, now=now, category=category, danger=case.danger)
    return apply_classification(case, facts, Actor(By.RULE, now), lead=None, co_handlers=())


def apply_classification(
    case: Case, facts: GuardInput, actor: Actor, *, lead: str | None, co_handlers: tuple[str, ...]
) -> Outcome:
    """Classify a case as `facts.category`; `lead` defaults to the category's department."""
    row = transition(case.state, Step.CLASSIFY, facts)
    category = facts.category
    assert category is not None, "a classification without a known category is refused"
    chosen = lead or category.department
    if chosen in co_handlers or len(set(co_handlers)) < len(co_handlers):
        raise Invalid(field="co_handlers")
    by_whom = Classifier.RULE if facts.by == By.RULE else Classifier.DISPATCHER
    return advance(
        case,
        row,
        actor,
        changes={
            "category": category.code,
            "kind": category.kind,
            "urgency": category.urgency,
            "lead": chosen,
            "co_handlers": co_handlers,
        },
        detail={"category": category.code, "lead": chosen, "co_handlers": ",".join(co_handlers)},
        event_fields={
            "lead": chosen,
            "co_handlers": co_handlers,
            "designated": lead is not None,
            "by": by_whom,
        },
    )
