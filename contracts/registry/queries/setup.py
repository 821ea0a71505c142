"""The query for the checklist with which a district goes live."""

from typing import ClassVar

from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.setup import Setup


class GetSetup(RegistryQuery[Setup]):
    """The district's progress in going live: what it has entered, and which posts are vacant."""

    method: ClassVar[str] = "setup"
