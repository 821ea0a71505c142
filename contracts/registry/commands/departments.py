"""Commands that add, remove and bring back departments, all from today on."""

from typing import Annotated, ClassVar
from uuid import UUID

from contracts.limits import Code, described, limited
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.remits import Remit
from contracts.registry.views.reference import DepartmentView, ReferenceChanges

_Name = Annotated[str, limited(minLength=1, maxLength=60)]


class AddDepartment(RegistryCommand[DepartmentView]):
    """Add a department that works in the browser. Its code is made from its name.

    `./qiaotou department add` gives the department a queue, which it needs if it later uses software of its
    own.
    """

    method: ClassVar[str] = "add_department"
    command_id: UUID
    name_zh: _Name
    name_en: _Name | None = None
    distinct: Annotated[bool, described("Add it although its name may be a spelling of another's.")] = False


class RemoveDepartment(RegistryCommand[DepartmentView]):
    """Remove a department that no category names; `open_orders` is what dispatch has counted for it."""

    method: ClassVar[str] = "remove_department"
    command_id: UUID
    code: Code
    open_orders: int


class RestoreDepartment(RegistryCommand[DepartmentView]):
    """Bring back a department that was removed."""

    method: ClassVar[str] = "restore_department"
    command_id: UUID
    code: Code


class SetDepartmentRemit(RegistryCommand[DepartmentView]):
    """Let a property company or a street office be the lead for some categories in its own places.

    Open orders stay with their present departments.
    """

    method: ClassVar[str] = "set_department_remit"
    command_id: UUID
    code: Code
    remit: Annotated[Remit | None, described("Null makes it a department of the whole district.")]


class MoveCategories(RegistryCommand[ReferenceChanges]):
    """Move all categories of a department to another department.

    Scheduled changes of categories are updated too. Existing orders stay with their present department.
    """

    method: ClassVar[str] = "move_categories"
    command_id: UUID
    code: Code
    department: Annotated[Code, described("The department that takes them over.")]
