"""The command that imports outlines of communities and grids."""

from collections.abc import Mapping
from typing import ClassVar
from uuid import UUID

from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import ReferenceChanges


class LoadOutlines(RegistryCommand[ReferenceChanges]):
    """Import the outlines of places from a map program's file. They apply from now on.

    `coordinates` is the coordinate system of positions in degrees. `meridian_deg` is the central meridian for
    positions in metres whose file names no zone. The file is refused if a feature matches no known place,
    unless `leave_unmatched` is set, or if a position lies far outside the district, unless `allow_far` is
    set. `assigned` maps the label of an unmatched feature, as the preview shows it, to the code of a place.
    """

    method: ClassVar[str] = "load_outlines"
    command_id: UUID
    content: bytes
    coordinates: Coordinates = Coordinates.WGS_84
    meridian_deg: int | None = None
    leave_unmatched: bool = False
    allow_far: bool = False
    assigned: Mapping[str, str] = {}
