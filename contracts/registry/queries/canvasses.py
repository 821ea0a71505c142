"""Queries about canvasses 排查."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.commands.canvasses import AnswerCanvass
from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.canvasses import (
    CanvassCaseDraft,
    CanvassSummaries,
    CanvassView,
    RunningCanvasses,
)


class ListCanvasses(RegistryQuery[CanvassSummaries]):
    """排查: return the door-to-door checks of your community with their progress."""

    method: ClassVar[str] = "list_canvasses"


class GetCanvass(RegistryQuery[CanvassView]):
    """Return a canvass with its totals and targets in your community. Access is logged."""

    method: ClassVar[str] = "get_canvass"
    canvass_id: UUID


class ListRunningCanvasses(RegistryQuery[RunningCanvasses]):
    """Return the running canvasses of the grids that you look after or cover. Access is logged."""

    method: ClassVar[str] = "list_running_canvasses"


class DraftCanvassCase(RegistryQuery[CanvassCaseDraft]):
    """Validate an answer that failed a check, and return the draft of a case to report for it."""

    method: ClassVar[str] = "draft_canvass_case"
    given: AnswerCanvass
