"""The query for the cases in the history of a person, a household or a building."""

from typing import ClassVar

from contracts.history import HistoryPart, HistoryRange, HistorySubject
from contracts.intake.queries import IntakeQuery


class ListCaseHistory(IntakeQuery[HistoryPart]):
    """The applications and reports of some residents, and the public reports about a building.

    Only a clerk gets any, and only the cases of their own community. A report is listed if its category is
    public, or if it is about its reporter's own home. No other private matter is ever listed.
    """

    method: ClassVar[str] = "case_history"
    subject: HistorySubject
    range: HistoryRange = HistoryRange()
