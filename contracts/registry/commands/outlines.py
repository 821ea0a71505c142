"""The command that imports outlines of communities and grids."""

from collections.abc import Mapping
from typing import ClassVar
from uuid import UUID

from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.outlines import Coordinates
from contracts.registry.views.reference import ReferenceChanges


class LoadOutlines(RegistryCommand[ReferenceChanges]):
    """Store the outlines in a file of a map program, from now on.

    `coordinates` are those of degrees, and `meridian_deg` is the central meridian of metres without a zone.
    Features of no known place, and positions far outside the district, refuse the file unless
    `leave_unmatched` or `allow_far` is set. `assigned` gives unmatched features a place: its code, by
    their label in the preview.
    """

    method: ClassVar[str] = "load_outlines"
    command_id: UUID
    content: bytes
    coordinates: Coordinates = Coordinates.WGS_84
    meridian_deg: int | None = None
    leave_unmatched: bool = False
    allow_far: bool = False
    assigned: Mapping[str, str] = {}
