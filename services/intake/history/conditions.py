"""Which cases may be listed under a person's name or address.

A list by person shows who has reported what, which a list of cases does not. So a case is left out unless a
rule here allows it, even if the clerk could open it by its number.
"""

import tomllib
from pathlib import Path

import sqlalchemy as sa

from chassis.data.sql import Condition, equals_any, inline, json_at, text_at
from contracts.categories import Flag
from contracts.history import HistorySubject
from contracts.procedures import Procedure
from services.intake.case.access.conditions import may_read_original
from services.intake.case.lists.conditions import MAY_BE_FOUND_BY_NAME
from services.intake.case.model.expressions import (
    IS_PRIVATE,
    IS_PUBLIC,
    IS_WITHHELD,
    PROCEDURE,
    has_flag,
)
from services.intake.case.model.states import By
from services.intake.case.model.tables import cases
from services.visibility import Visibility

c = cases.c
# Later words that the centre has not released may turn a report into a complaint.
_HAS_HELD_WORDS = json_at(c.privacy, "held").is_not(None)
_IS_APPLICATION = sa.and_(
    ~IS_WITHHELD,
    inline(Procedure.APPLICATION) == PROCEDURE,
    sa.or_(text_at(c.proceeding, "application").is_not(None), has_flag(Flag.CATALOGUE)),
)
# The window knows already who has come to it with what.
_IS_WINDOW_REPORT = sa.and_(
    c.reported_by == inline(By.CLERK), inline(Procedure.REPAIR) == PROCEDURE, MAY_BE_FOUND_BY_NAME
)
_HOME_FAULTS = tomllib.loads(Path(__file__).with_name("home_faults.toml").read_text("utf-8"))["categories"]
# Other categories, such as noise or dogs, may point at a neighbour wherever the report is placed.
_IS_FAULT_OF_HOME = equals_any(text_at(c.stated_traits, "resembles"), _HOME_FAULTS) & has_flag(Flag.OUTAGE)


def is_listed_application(subject: HistorySubject) -> Condition:
    """Return the condition that a case is an application for one of the residents, or sent by one."""
    ids = [each.person_id for each in subject.residents]
    return _IS_APPLICATION & (equals_any(c.reporter_id, ids) | equals_any(c.submitter_id, ids))


def is_listed_report(subject: HistorySubject, visibility: Visibility) -> Condition:
    """Return the condition that a report is listed for a clerk. It needs `load_public_params`.

    A report about a flat is listed only if that is, or was, its reporter's home, or if the window took it. A
    building's page is printed for visits, so it lists only public problems and faults.
    """
    own_homes = [
        f"{each.person_id} {home}"
        for each in subject.residents
        for home in filter(None, (each.household, *each.former_households))
    ]
    is_at_own_home = equals_any(sa.cast(c.reporter_id, sa.Text) + " " + c.household, own_homes)
    concerns = (
        equals_any(c.reporter_id, [each.person_id for each in subject.residents])
        if subject.building is None
        else text_at(c.building, "code") == subject.building
    )
    is_harmless = ~IS_PRIVATE & sa.or_(
        IS_PUBLIC & (c.household.is_(None) | is_at_own_home),
        _IS_FAULT_OF_HOME & is_at_own_home,
    )
    return sa.and_(
        may_read_original(visibility),
        concerns,
        c.reporter_id.is_not(None),
        ~_HAS_HELD_WORDS,
        is_harmless | _IS_WINDOW_REPORT if subject.building is None else is_harmless,
    )
