"""The hooks through which other features take part in the loop. A feature attaches in its `feature.py`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from chassis.features import Hook
from chassis.principal import Principal
from contracts.intake.commands.cases import ReportCase
from contracts.intake.views.cases import CaseReceipt, CaseSummary, CaseView
from services.intake.case.lifecycle.advancing import Entry, Outcome
from services.intake.case.model.case import Case
from services.intake.hooks import SERVICE

# Every step is saved through these two. They also get the case as it was, or None if it is new.
BEFORE_SAVE = Hook[Callable[[Outcome, Case | None, UnitOfWork], Outcome]](SERVICE)
AFTER_SAVE = Hook[Callable[[Case, Case | None, UnitOfWork], None]](SERVICE)
# Handles a command in place of the loop, or returns None.
TAKE_OVER = Hook[Callable[[Any, UnitOfWork], CaseReceipt | None]](SERVICE)
# Merges a new report with this timeline into another case, which its reporter may have chosen.
JOIN_REPORT = Hook[Callable[[Case, Sequence[Entry], UUID | None, UnitOfWork], Outcome | None]](SERVICE)
# Extends a report, or a dispatcher's choice of a category, by further steps.
EXTEND_REPORT = Hook[Callable[[Outcome, UnitOfWork], Outcome]](SERVICE)
EXTEND_CLASSIFICATION = Hook[Callable[[Outcome, UnitOfWork], Outcome]](SERVICE)
AFTER_REPORT = Hook[Callable[[Case, ReportCase, UnitOfWork], None]](SERVICE)
AFTER_EVENT = Hook[Callable[[Case, UnitOfWork], object]](SERVICE)
# Takes a step that has changed a case's words or place on the cases that depend on them.
REPEAT_STEP = Hook[Callable[[Case, Callable[[Case], Outcome], UnitOfWork], None]](SERVICE)

EXTEND_VIEW = Hook[Callable[[Connection, CaseView, Case, Principal], CaseView]](SERVICE)
EXTEND_LIST = Hook[
    Callable[[Connection, list[CaseSummary], Mapping[UUID, Case], Principal], list[CaseSummary]]
](SERVICE)
LIST_ERASED_FILES = Hook[Callable[[Connection, UUID], Iterable[UUID]]](SERVICE)
