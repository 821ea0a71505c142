"""分类: a case gets its category and its departments, by rule or from a dispatcher. Pure."""

from datetime import datetime

from chassis.refusal import Invalid
from contracts.intake.events import Classifier
from contracts.vocabulary import Urgency
from services.intake.case.case import Case, Decided, Mover, advance
from services.intake.case.guards import Facts
from services.intake.case.lifecycle import By, Step, transition
from services.intake.reference.values import Category


def waits_for_dispatcher(case: Case) -> bool:
    """Return whether a dispatcher reads a report although it names a category: never an urgent one."""
    return (case.danger or case.confidential) and case.urgency not in {None, Urgency.URGENT}


def classify_by_rule(case: Case, category: Category | None, *, now: datetime) -> Decided:
    """分类 by the category that was named: its department takes the lead."""
    facts = Facts(by=By.RULE, now=now, category=category, danger=case.danger)
    return classified(case, facts, Mover(By.RULE, now), lead=None, co_handlers=())


def classified(
    case: Case, facts: Facts, mover: Mover, *, lead: str | None, co_handlers: tuple[str, ...]
) -> Decided:
    """Return a case that is classified as `facts.category`; without a `lead`, its department leads."""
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
        mover,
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
