"""The queries for the outcome of merged cases."""

from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.queries import IntakeQuery
from contracts.intake.views.cases import ReporterToCall
from contracts.intake.views.outcomes import CallersToAsk, MergedOutcome


class GetOutcome(IntakeQuery[MergedOutcome]):
    """The result for a merged case's reporter, and their answer. For a main case, the shared result."""

    method: ClassVar[str] = "get_outcome"
    case_id: UUID


class GetOutcomeCaller(IntakeQuery[ReporterToCall]):
    """The account of the person who phoned in a merged report.

    Staff who may ask that person whether the matter is fixed may send this query.
    """

    method: ClassVar[str] = "get_outcome_caller"
    case_id: UUID


class ListCallBacks(IntakeQuery[CallersToAsk]):
    """The callers whom you can ask whether their matter is fixed.

    `main` restricts the list to the callers of one main case or incident.
    """

    method: ClassVar[str] = "list_call_backs"
    main: UUID | None = None
    offset: Annotated[int, msgspec.Meta(ge=0, le=1_000_000)] = 0
