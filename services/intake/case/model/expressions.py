"""SQL expressions for the properties of a row of `cases`, shared by the queries that read cases."""

import sqlalchemy as sa

from chassis.data.sql import Condition, Expression, equals_any, has_key, inline, is_one_of, json_at, text_at
from contracts.categories import Flag, Purpose
from contracts.procedures import PROCEDURES, CaseAudience, Procedure
from contracts.vocabulary import VISIBLE_KINDS
from services.danger_order import build_rank
from services.intake.case.model.states import DUE_BY_DEPARTMENT, UNRESOLVED, By, State
from services.intake.case.model.tables import cases, waits
from services.intake.reference.meanings import has_meaning

c = cases.c


def has_flag(flag: Flag, traits: Expression = c.stated_traits) -> Condition:
    """Return the SQL for `Traits.has`; it is never NULL. Pass `traits` if the table has an alias."""
    return has_key(json_at(traits, "flags"), inline(flag)).is_(True)


def serves(*purposes: Purpose, traits: Expression = c.stated_traits) -> Condition:
    """Return the SQL for `Traits.serves`; it is never NULL."""
    return sa.or_(*(has_key(json_at(traits, "purposes"), inline(each)).is_(True) for each in purposes))


def is_private_kind(procedure: Expression, traits: Expression) -> Condition:
    """Return the condition that a category makes its cases private; it is never NULL.

    It does if its procedure is not public, or if it is for the alarms of neighbour watches.
    """
    private = (name for name, rules in PROCEDURES.items() if not rules.public)
    return sa.or_(is_one_of(procedure, private).is_(True), serves(Purpose.WATCH_ALARM, traits=traits))


# The same as `Case.traits.meaning`, and NULL for a case without a category.
MEANING = sa.cast(text_at(c.stated_traits, "meaning"), sa.Integer)

# Neither closed nor set aside. This is the condition of the partial indexes of open cases.
IS_OPEN = sa.and_(c.closed_at.is_(None), c.aside_at.is_(None))
IS_CALL = c.reported_by == inline(By.HOTLINE)
# The hotline or a clerk has entered the report for somebody else.
IS_RELAYED = is_one_of(c.reported_by, (By.HOTLINE, By.CLERK))

# Joins a case with the time limit of its present state.
IS_CURRENT_WAIT = sa.and_(waits.c.case_id == c.case_id, waits.c.state == c.state)
IS_DUE_BY_DEPARTMENT = equals_any(c.state, DUE_BY_DEPARTMENT)
# The same as `get_current_deadline`. It needs the join by `IS_CURRENT_WAIT`.
NEXT_DUE_AT = sa.func.coalesce(waits.c.due_at, sa.case((IS_DUE_BY_DEPARTMENT, c.due_at)))

IS_POSSIBLE_DANGER = json_at(c.alarm, "possible") == inline("true")
IS_DENIED_DANGER = json_at(c.alarm, "denied") == inline("true")
# The first two parts are the condition of the index `cases_danger_unanswered`.
IS_UNANSWERED_DANGER = sa.and_(
    is_one_of(c.danger_status, ("alerted", "suspected")), IS_OPEN, equals_any(c.state, UNRESOLVED)
)
DANGER_RANK = build_rank(
    danger=c.danger, possible=IS_POSSIBLE_DANGER, denied=IS_DENIED_DANGER, resembles=c.resembles_danger
)

# The same as `Case.is_complaint` and `Case.procedure`.
IS_COMPLAINT = sa.or_(
    c.accusation.is_not(None), c.category_procedure.is_not_distinct_from(inline(Procedure.COMPLAINT))
)
PROCEDURE = sa.case(
    (IS_COMPLAINT, inline(Procedure.COMPLAINT)),
    else_=sa.func.coalesce(c.category_procedure, inline(Procedure.REPAIR)),
)
# The same as `Case.confidential`.
IS_CONFIDENTIAL = sa.or_(c.confidential_by.is_not(None), IS_COMPLAINT)
# The same as `Case.awaits_window`.
AWAITS_WINDOW = sa.and_(
    c.state == inline(State.REPORTED),
    text_at(c.proceeding, "application", "to_check").is_not_distinct_from(inline("true")),
    ~c.danger,
    ~IS_CONFIDENTIAL,
)
# The same as `Restriction.is_hidden` and `Restriction.accused_role` of `Case.restriction`.
IS_HIDDEN = sa.or_(IS_COMPLAINT, c.audience.is_not_distinct_from(inline(CaseAudience.HIDDEN)))
ACCUSED_ROLE = sa.func.coalesce(
    text_at(c.accusation, "role"), text_at(c.privacy, "inherited", "accused_role")
)

# Somebody who asks for such a case by its number does not even get its category.
IS_WITHHELD = sa.or_(IS_CONFIDENTIAL, c.audience.is_not(None))
# Such a case is in no public list.
IS_PRIVATE = sa.or_(IS_WITHHELD, is_private_kind(c.category_procedure, c.stated_traits))
# The same as `publicity.is_public`, but NULL for a case without a category. It needs `load_public_params`.
IS_PUBLIC = sa.and_(
    has_meaning(c.category, MEANING, "meanings"),
    has_flag(Flag.PUBLISHABLE),
    is_one_of(c.kind, sorted(VISIBLE_KINDS)),
    ~IS_PRIVATE,
)
