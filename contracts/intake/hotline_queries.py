"""Queries on answered questions, the city's tickets and a previous system's cases."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.intake.queries import IntakeQuery, WithoutPrivate
from contracts.intake.views.cases import ReporterToCall
from contracts.intake.views.hotline import (
    AnsweredQuestions,
    ColumnMapping,
    FoundProgress,
    HistoricalCases,
    HistoryImports,
    KnownAnswers,
    SheetKind,
    TicketCases,
    TicketResults,
)
from contracts.limits import Cursor, Search, limited


class FindQuestions(IntakeQuery[AnsweredQuestions]):
    """The latest fifty answered questions that contain the words `q`, or that one of `callers` asked."""

    method: ClassVar[str] = "find_questions"
    q: Search | None = None
    callers: tuple[UUID, ...] = ()
    without_private: WithoutPrivate = False


class ListOwnQuestions(IntakeQuery[AnsweredQuestions]):
    """All answered questions that the caller has asked."""

    method: ClassVar[str] = "own_questions"


class GetAsker(IntakeQuery[UUID]):
    """The person who asked a question whose answer was marked as wrong.

    Staff who may call that person back may send this query.
    """

    method: ClassVar[str] = "asker"
    question_id: UUID


class FindAnswers(IntakeQuery[KnownAnswers]):
    """The shared answers and ready-made texts that fit a question."""

    method: ClassVar[str] = "find_answers"
    text: Annotated[str, limited(minLength=1, maxLength=500)]


class ListTickets(IntakeQuery[TicketCases]):
    """Up to 500 of the city's tickets whose cases are open, the earliest deadline first."""

    method: ClassVar[str] = "open_city_tickets"


class ListRepliesToCity(IntakeQuery[TicketCases]):
    """Up to a hundred replies that were confirmed after the `cursor`, or else the first ones."""

    method: ClassVar[str] = "replies_to_city"
    cursor: Cursor | None = None


class GetTicketCaller(IntakeQuery[ReporterToCall]):
    """The caller behind a city ticket, if it is not confidential and no department has signed for it."""

    method: ClassVar[str] = "ticket_caller"
    case_id: UUID


class FindTickets(IntakeQuery[TicketCases]):
    """The city's tickets with these numbers."""

    method: ClassVar[str] = "find_city_tickets"
    tickets: tuple[str, ...]


class FindTicketResults(IntakeQuery[TicketResults]):
    """The city's tickets with their results and replies.

    They are those that were imported or returned on the day `imported_on`, or that of the case `case_id`, or
    the hundred most urgent of those `awaiting_reply`, or else those with these numbers.
    """

    method: ClassVar[str] = "find_ticket_results"
    tickets: tuple[str, ...] = ()
    imported_on: date | None = None
    case_id: UUID | None = None
    awaiting_reply: bool = False


class RecogniseDangers(IntakeQuery[tuple[int, ...]]):
    """The indexes of the texts that describe a danger to life."""

    method: ClassVar[str] = "recognise_dangers"
    texts: tuple[str, ...]


class GetColumns(IntakeQuery[ColumnMapping]):
    """The column mapping with which a kind of spreadsheet was last imported."""

    method: ClassVar[str] = "get_columns"
    kind: SheetKind


class FindHistory(IntakeQuery[HistoricalCases]):
    """The historical cases that the caller may see and that contain the words `q`."""

    method: ClassVar[str] = "find_history"
    q: Search
    without_private: WithoutPrivate = False


class ListHistoryImports(IntakeQuery[HistoryImports]):
    """The files of historical cases that were imported."""

    method: ClassVar[str] = "history_imports"


class FindProgress(IntakeQuery[FoundProgress]):
    """The progress of the case with exactly this number."""

    method: ClassVar[str] = "find_progress"
    number: Annotated[str, limited(minLength=1, maxLength=100)]
