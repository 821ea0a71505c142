"""Commands on lists of residents."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.lists import ListColumn, PeopleFilter, ReleasedList


class ReleaseList(RegistryCommand[ReleasedList]):
    """Save a list of your community's residents who match a filter today, for release to a department."""

    method: ClassVar[str] = "release_list"
    command_id: UUID
    release_id: UUID
    department: Code
    filter: PeopleFilter
    columns: Annotated[tuple[ListColumn, ...], limited(minItems=1, maxItems=len(ListColumn))]
