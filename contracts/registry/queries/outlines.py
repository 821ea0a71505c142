"""The query that previews a file of outlines."""

from collections.abc import Mapping
from typing import ClassVar

from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.outlines import Coordinates, OutlinePreview


class CheckOutlines(RegistryQuery[OutlinePreview]):
    """Preview the outlines that `LoadOutlines` would read from a file."""

    method: ClassVar[str] = "check_outlines"
    content: bytes
    coordinates: Coordinates = Coordinates.WGS_84
    meridian_deg: int | None = None
    assigned: Mapping[str, str] = {}
