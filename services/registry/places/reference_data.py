"""Reads and checks the data files in `data/` and the published calendar."""

from collections.abc import Callable, Iterator
from datetime import date
from importlib import resources
from typing import NamedTuple

import msgspec

from chassis.tables.errors import InvalidFile, Unreadable
from chassis.tables.reader import read_records
from chassis.tables.values import normalise_number, parse_day
from chassis.working_calendar import Year
from contracts.categories import Flag, Purpose, Traits
from contracts.procedures import Procedure
from contracts.registry.events import Tier
from contracts.vocabulary import Kind, Urgency
from services.registry.places.calendar.published import list_known_years
from services.registry.places.organisation.category import Category, check_categories
from services.registry.places.organisation.department import Department, check_departments
from services.registry.places.organisation.errors import ReferenceDataError, UnreadableTableError
from services.registry.places.organisation.place import Place, check_tree

Row = dict[str, str]
_BESIDE_DEG = 0.0002
_POSITION = "longitude_deg latitude_deg"
_COLUMNS = {
    "places.csv": f"code tier parent zh en fictional valid_from valid_to successor {_POSITION}",
    "estates.csv": f"grid mark zh en first last doorways households fictional valid_from {_POSITION}",
    "departments.csv": "code zh en former",
    "categories.csv": "code parent zh en kind dept urgency limit small photos valid_from recommended "
    "procedure purposes flags",
}


class ReferenceData(NamedTuple):
    """The initial data of a district."""

    places: list[Place]
    departments: list[Department]
    categories: list[Category]
    years: list[Year]

    @property
    def district(self) -> str:
        """The code of the district that the files describe."""
        return next(place.code for place in self.places if place.tier is Tier.DISTRICT)


def read() -> ReferenceData:
    """Read the template with the places of the demo. Raises: ReferenceDataError."""
    places = [*_read_data_file("places.csv", parse_place), *_iter_estate_places()]
    check_tree(places)
    return read_template()._replace(places=places)


def read_template() -> ReferenceData:
    """Read what every district begins with: departments, categories, calendar. Raises: ReferenceDataError."""
    data = ReferenceData(
        places=[],
        departments=_read_data_file("departments.csv", parse_department),
        categories=_read_data_file("categories.csv", _parse_standard_category),
        years=list_known_years(),
    )
    check_departments(data.departments)
    check_categories(data.categories, departments={each.code for each in data.departments})
    return data


def list_recommended_categories() -> set[str]:
    """Return the codes of the categories that a new district starts with and an existing one is offered."""
    rows = _read_data_file("categories.csv", lambda row: row)
    return {row["code"] for row in rows if row["recommended"] == "yes"}


def _read_data_file[T](name: str, value_of: Callable[[Row], T]) -> list[T]:
    """Read a data file, even if it was edited and saved with a spreadsheet program.

    Raises: ReferenceDataError.
    """
    content = resources.files("services.registry").joinpath("data", name).read_bytes()
    try:
        return [value_of(row) for row in read_records(content, _COLUMNS[name].split())]
    except InvalidFile as error:
        raise UnreadableTableError(name, error) from error
    except ReferenceDataError:
        raise
    except ValueError as error:
        raise ReferenceDataError(name, "unreadable", cause=str(error), cause_zh=str(error)) from error


def _parse_date(text: str) -> date:
    """Return the day in a cell. Raises: ReferenceDataError."""
    try:
        found = parse_day(text)
    except Unreadable:
        found = None
    if found is None:
        raise ReferenceDataError(text or "an empty cell", "no_date")
    return found


def _parse_integer(text: str) -> int:
    """Parse a whole number, which may be written as `12.0`. Raises: ReferenceDataError."""
    try:
        return int(normalise_number(text).removesuffix(".0"))
    except ValueError as error:
        raise ReferenceDataError(text or "an empty cell", "no_number") from error


def parse_place(row: Row) -> Place:
    """Return the place in a row of `places.csv`. Raises: ValueError."""
    return Place(
        code=row["code"],
        tier=Tier(row["tier"]),
        parent=row["parent"] or None,
        name_zh=row["zh"],
        name_en=row["en"],
        fictional=row["fictional"] == "yes",
        valid_from=_parse_date(row["valid_from"]),
        valid_to=_parse_date(row["valid_to"]) if row["valid_to"] else None,
        successor=row["successor"] or None,
        longitude_deg=_parse_degrees(row["longitude_deg"]),
        latitude_deg=_parse_degrees(row["latitude_deg"]),
        number=row.get("number", "").strip() or None,
    )


def _parse_degrees(text: str) -> float | None:
    return float(normalise_number(text)) if text else None


def _iter_estate_places() -> Iterator[Place]:
    """Yield the buildings of each estate 小区 with their doorways and households."""
    for row in _read_data_file("estates.csv", lambda each: each):
        for number in range(_parse_integer(row["first"]), _parse_integer(row["last"]) + 1):
            yield from _iter_building_places(row, number)


def _iter_building_places(row: Row, number: int) -> Iterator[Place]:
    """Yield one building of an estate, with its doorways and households."""

    def unit(tier: Tier, parent: str, code: str, zh: str, en: str) -> Place:
        return Place(
            code=code,
            tier=tier,
            parent=parent,
            name_zh=zh,
            name_en=en,
            fictional=row["fictional"] == "yes",
            valid_from=_parse_date(row["valid_from"]),
        )

    building = f"{row['grid']}-{row['mark']}{number:02d}"
    zh, en = f"{row['zh']}{number}号楼", f"{row['en']}, building {number}"
    # The buildings stand in a row from west to east around the position of the estate, 18 m apart.
    beside = number - (_parse_integer(row["first"]) + _parse_integer(row["last"])) / 2
    longitude_deg = float(row["longitude_deg"]) + beside * _BESIDE_DEG
    position = {"longitude_deg": round(longitude_deg, 4), "latitude_deg": float(row["latitude_deg"])}
    yield msgspec.structs.replace(unit(Tier.BUILDING, row["grid"], building, zh, en), **position)
    for way in range(1, _parse_integer(row["doorways"]) + 1):
        doorway = f"{building}-d{way}"
        yield unit(Tier.DOORWAY, building, doorway, f"{zh}{way}单元", f"{en}, doorway {way}")
        for home in range(_parse_integer(row["households"])):
            # Two flats per floor: 101, 102, 201, …
            door = f"{home // 2 + 1}{home % 2 + 1:02d}"
            yield unit(
                Tier.HOUSEHOLD,
                doorway,
                f"{doorway}-h{door}",
                f"{zh}{way}单元{door}",
                f"{en}, doorway {way}, {door}",
            )


def parse_department(row: Row) -> Department:
    """Return the department in a row of `departments.csv`."""
    return Department(
        code=row["code"],
        name_zh=row["zh"],
        name_en=row["en"],
        former=row["former"],
        number=row.get("number", "").strip() or None,
    )


def _parse_standard_category(row: Row) -> Category:
    """Return the category in a row of `categories.csv`; it resembles itself. Raises: ValueError."""
    category = parse_category(row)
    if category.is_group:
        return category
    traits = Traits(
        procedure=Procedure(row["procedure"]),
        purposes=tuple(map(Purpose, row["purposes"].split())),
        flags=tuple(map(Flag, row["flags"].split())),
        resembles=category.code,
    )
    return msgspec.structs.replace(category, traits=traits)


def parse_category(row: Row) -> Category:
    """Return the category in a row, without its traits. Raises: ValueError."""
    return Category(
        code=row["code"],
        parent=row["parent"] or None,
        name_zh=row["zh"],
        name_en=row["en"],
        kind=Kind(row["kind"]) if row["kind"] else None,
        department=row["dept"] or None,
        urgency=Urgency(row["urgency"]) if row["urgency"] else None,
        limit=row["limit"] or None,
        small=row["small"] == "yes",
        photos=row["photos"] == "yes",
        valid_from=_parse_date(row["valid_from"]),
        valid_to=_parse_date(row["valid_to"]) if row.get("valid_to") else None,
    )
