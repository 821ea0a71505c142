"""Presents the district's categories as Open311 services."""

import re
from collections.abc import Iterable, Mapping

from chassis.local_time import to_local_day
from chassis.refusal import NotFound
from contracts.registry.queries.reference import ListCategories
from contracts.registry.views.reference import CategoryView
from contracts.vocabulary import Name
from gateway.app_services import app_services, send_query, system_time
from gateway.http.errors import wants_chinese
from gateway.open311.rendering import Value

_LIMIT = re.compile(r"(\d+)(wd|d|h)")
_STREET_OFFICE = Name(zh="事发地街道办事处", en="the street office of the place")
_UNITS = {
    "wd": Name(zh="个工作日", en="working day"),
    "d": Name(zh="天", en="day"),
    "h": Name(zh="小时", en="hour"),
}


class Services:
    """The categories that can be reported now, and the names of all places, categories and departments."""

    def __init__(self, categories: Iterable[CategoryView], names: Mapping[str, Name]) -> None:
        today = to_local_day(system_time())
        self._names = names
        self._by_code = {
            each.code: each
            for each in categories
            if each.kind is not None and (each.valid_to is None or today < each.valid_to)
        }

    def all(self) -> list[Value]:
        """Return every service."""
        return [self._to_service(each) for each in self._by_code.values()]

    def find(self, code: str) -> CategoryView:
        """Return the category of a service. Raises: NotFound."""
        if code not in self._by_code:
            raise NotFound("there is no service with this service_code")
        return self._by_code[code]

    def notice(self, category: CategoryView) -> str:
        """Return the service notice of a category: the responsible department and the time limit."""
        department = get_name(self._names, category.department) or category.department or ""
        if category.street_leads:
            department = _STREET_OFFICE.zh if wants_chinese() else _STREET_OFFICE.en
        limit = _LIMIT.fullmatch(category.limit or "")
        if limit is None:
            return department
        number = int(limit[1])
        unit = _UNITS[limit[2]]
        if wants_chinese():
            return f"由{department}在{number}{unit.zh}内办理"
        return f"Handled within {number} {unit.en}{'' if number == 1 else 's'} by: {department}"

    def _to_service(self, category: CategoryView) -> Value:
        """Convert a category to an Open311 service."""
        group = self._names.get(category.parent or "")
        words = (category.name_zh, category.name_en, *((group.zh, group.en) if group else ()))
        return {
            "service_code": category.code,
            "service_name": category.name_zh if wants_chinese() else category.name_en,
            "description": self.notice(category),
            "metadata": False,
            "type": "realtime",
            "keywords": ", ".join(word.replace(",", "") for word in words),
            "group": get_name(self._names, category.parent),
        }


def get_current_services() -> Services:
    """Return the services that can currently be reported."""
    categories = send_query(ListCategories())
    return Services(categories, get_names())


def get_names() -> Mapping[str, Name]:
    """Return the names of communities, grids, categories and departments by code."""
    return app_services().names.get() or {}


def get_name(names_by_code: Mapping[str, Name], code: str | None) -> str | None:
    """Return the name of a code in the caller's language, or None if it has no name."""
    name = names_by_code.get(code or "")
    if name is None:
        return None
    return name.zh if wants_chinese() else name.en
