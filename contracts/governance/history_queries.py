"""The query for the decisions in the history of a building."""

from typing import ClassVar

from contracts.governance.queries import GovernanceQuery
from contracts.history import HistoryPart, HistoryRange


class ListDecisionHistory(GovernanceQuery[HistoryPart]):
    """A community's public votes and consultations that concern any of the `places`."""

    method: ClassVar[str] = "decision_history"
    community: str
    places: tuple[str, ...]
    range: HistoryRange = HistoryRange()
