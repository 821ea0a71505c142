"""The district's departments 区直部门. Pure."""

import re
from collections.abc import Collection, Iterable

import msgspec

from contracts.registry.events import DepartmentDefined
from contracts.registry.remits import Remit
from services.registry.places.organisation.errors import InvalidDepartmentError
from services.wording import is_printable_line

# The code is part of a queue, a broker user, a routing key and a login, so it must be valid in all of them.
_CODE = re.compile(r"[A-Z]{3,8}")
MAX_NAME_LENGTH = 60


class Department(msgspec.Struct, frozen=True, kw_only=True):
    """A department; `former` names its predecessors.

    A department that is `removed` stays defined, because cases refer to it. A department that is
    `browser_only` has no message queue. `number` is the district's own number for it.
    """

    code: str
    name_zh: str
    name_en: str
    former: str = ""
    removed: bool = False
    browser_only: bool = False
    remit: Remit | None = None
    number: str | None = None

    @property
    def is_local(self) -> bool:
        """Whether the department works only in some places, not in the whole district."""
        return self.remit is not None

    def to_event(self) -> DepartmentDefined:
        """Return the event for the other services."""
        return DepartmentDefined(
            code=self.code,
            name_zh=self.name_zh,
            name_en=self.name_en,
            former=self.former,
            removed=self.removed or msgspec.UNSET,
            browser_only=self.browser_only or msgspec.UNSET,
            remit=self.remit or msgspec.UNSET,
            number=self.number or msgspec.UNSET,
        )


def check_departments(departments: Iterable[Department], *, known: Collection[str] = ()) -> None:
    """Check new departments against those in `known`. Raises: InvalidDepartmentError."""
    seen = set(known)
    for department in departments:
        if _CODE.fullmatch(department.code) is None:
            raise InvalidDepartmentError(department.code, "no_department_code")
        if department.code in seen:
            raise InvalidDepartmentError(department.code, "department_exists")
        for name in (department.name_zh, department.name_en):
            if not is_printable_line(name, MAX_NAME_LENGTH):
                raise InvalidDepartmentError(department.code, "unfit_name", longest=MAX_NAME_LENGTH)
        seen.add(department.code)
