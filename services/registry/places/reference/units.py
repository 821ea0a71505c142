"""Reads the district's own list of units, and works out which departments it adds or changes. Pure."""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from msgspec.structs import replace

from chassis.refusal import Invalid
from chassis.tables.cells import compact
from chassis.tables.heading import Layout
from chassis.tables.matching import Match
from chassis.tables.own_numbers import is_own_number, normalise_own_number
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_name
from contracts.registry.events import Tier
from contracts.registry.remits import RemitKind
from contracts.registry.views.units import SkipReason, UnitRow, UnitVerdict
from services.registry.places.organisation.department import MAX_NAME_LENGTH, Department
from services.registry.places.organisation.department_codes import make_code
from services.registry.places.organisation.department_names import (
    find_department,
    list_former_names,
    make_name_key,
)
from services.registry.places.organisation.names import (
    PlaceNames,
    normalise_street_name,
    parse_community_unit,
)
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.street_offices import NEW_REMIT, list_offices, list_own_streets
from services.wording import is_printable_line

_UNIT = ("单位", "部门", "机构", "处置单位", "处置部门", "承办单位", "承办部门", "责任单位")
LAYOUT = Layout(
    {
        "unit": (*(f"{each}名称" for each in _UNIT), *_UNIT, "单位全称", "DISPOSE_UNIT_NAME", "UNIT_NAME"),
        "number": (
            *(f"{each}{word}" for each in (*_UNIT, "本区", "") for word in ("编号", "编码", "代码", "ID")),
            *("DISPOSE_UNIT_ID", "UNIT_ID", "code"),
        ),
        "street": ("所属街道", "街道", "街道名称", "镇街", "乡镇街道", "STREET_NAME"),
        "supervisor": ("主管部门", "主管单位", "上级单位", "上级部门"),
    },
    needed=("unit",),
    exclusive=True,
)
# Lists of categories, places and staff name units too.
_OF_OTHER_LISTS = re.compile(
    r"(?!单位|部门|机构|联系|负责|dispose_?unit|unit).*(类|事项|时限|社区|网格|层级|姓名|type|category|community|grid)"
    r"|(中文)?名称$|zh$",
    re.IGNORECASE,
)
_LOST = re.compile(r"[?\ufffd]|^#")
_BRACKET = re.compile(r"(?<=.)（.*")
_COMMUNITIES, _SANDBOX = "COM", "SBX"


class Known(NamedTuple):
    """What the district has already. `district_wide` are the departments that cannot become local."""

    departments: Mapping[str, Department]
    # The streets and communities.
    places: Sequence[Place]
    district_name: str = ""
    district_wide: Collection[str] = ()

    @property
    def streets(self) -> list[Place]:
        """The streets among the places."""
        return [each for each in self.places if each.tier is Tier.STREET]


class UnitPlan(NamedTuple):
    """The departments as a list leaves them, and how each of its rows was understood.

    `unmatched` are the bureaus that the list lacks, or has only by the operator's choice.
    """

    departments: list[Department]
    rows: tuple[UnitRow, ...]
    unmatched: list[Department]


@dataclass
class _Unit:
    """The rows that mean one unit; a list that is cut from cases repeats it, in several spellings."""

    number: str | None
    street: str | None
    supervisor: str | None
    rows: list[int] = field(default_factory=list)
    # How many rows have each spelling.
    spellings: Counter[str] = field(default_factory=Counter)

    @property
    def names(self) -> list[str]:
        """Its names, that of most rows first. Spellings that only add a bracket count as the fullest one."""
        counts, fullest = Counter[str](), dict[str, str]()
        for spelling, count in self.spellings.items():
            stem = _BRACKET.sub("", spelling)
            counts[stem] += count
            fullest[stem] = max(fullest.get(stem, ""), spelling, key=lambda each: (len(each), each))
        return [fullest[stem] for stem, _ in counts.most_common()]

    @property
    def name(self) -> str:
        """The usual name, with the street if that is needed to tell where the unit works."""
        name = self.names[0]
        if self.street is None or self.street.removesuffix("街道") in name:
            return name
        return f"{name}（{self.street}）"

    def to_row(self, verdict: UnitVerdict) -> UnitRow:
        """Return the unit's line in the preview."""
        return UnitRow(
            rows=tuple(self.rows),
            written=tuple(self.spellings),
            number=self.number,
            name_zh=self.name,
            verdict=verdict,
            other_names=tuple(self.names[1:]),
        )

    def to_skipped_row(self, reason: SkipReason) -> UnitRow:
        """Return the line of a unit that is left out."""
        return replace(self.to_row(UnitVerdict.SKIPPED), reason=reason)


def fits(match: Match) -> bool:
    """Return whether a file is a list of units, and not one of something else that names units."""
    others = (compact(each.heading) for each in match.heading.columns if each.name is None)
    return not match.missing and not any(map(_OF_OTHER_LISTS.match, others))


def list_unused_columns(table: Table, rows: Iterable[UnitRow]) -> tuple[str, ...]:
    """Return the headings of the columns that are not kept. Only a street office has a supervisor."""
    unused = (None,) if any(each.supervisor for each in rows) else (None, "supervisor")
    return tuple(
        each.heading for each in table.columns if each.name in unused and compact(each.heading) != "序号"
    )


def plan_units(table: Table, known: Known, chosen: Mapping[str, int | None]) -> UnitPlan:
    """Match a list's units with the departments, and add the others.

    `chosen` has, by a department's code, a row of the unit that the operator takes for it, or None.

    Raises: Invalid.
    """
    units, rows = _group_lines(table)
    units, of_communities = _split_off_communities(units, known)
    rows += of_communities
    matches = _match(units, known, chosen)
    matched = {each.code for each in matches.values()} - chosen.keys()
    unmatched = [each for each in known.departments.values() if _is_bureau(each) and each.code not in matched]
    departments = dict(known.departments)
    planned = []
    namesakes = Counter(compact(each.name) for each in units)
    for at, unit in enumerate(units):
        old = matches.get(at)
        if old is not None and old.removed:
            rows.append(replace(unit.to_skipped_row(SkipReason.REMOVED), same_as=old.name_zh))
            continue
        others = {compact(each.name_zh) for each in departments.values() if each is not old}
        is_shared = compact(unit.name) in others or namesakes[compact(unit.name)] > 1
        new = _build_department(unit, old, taken=departments, is_shared=is_shared)
        if not is_printable_line(new.name_zh, MAX_NAME_LENGTH):
            rows.append(unit.to_skipped_row(SkipReason.UNFIT_NAME))
            continue
        departments[new.code] = new
        planned.append((unit, old, new))
    found = []
    for unit, old, plain in planned:
        try:
            new = _add_remit(plain, unit, departments, known)
        except _UnknownSupervisorError:
            rows.append(unit.to_skipped_row(SkipReason.UNKNOWN_SUPERVISOR))
            continue
        found.append(new)
        rows.append(_describe(unit, old, new, departments))
    return UnitPlan(found, tuple(sorted(rows, key=lambda each: each.rows[0])), unmatched)


def _is_bureau(department: Department) -> bool:
    return not (department.removed or department.is_local or department.code in (_COMMUNITIES, _SANDBOX))


def _split_off_communities(units: list[_Unit], known: Known) -> tuple[list[_Unit], list[UnitRow]]:
    """Separate the communities from the other units; return those units, and the communities' rows.

    A community's work goes to its own staff, so a department of its name would get none. The form of the name
    decides, because the communities may be imported later.
    """
    names = PlaceNames(known.places)
    others = []
    rows = []
    active = {compact(each.name_zh): each.name_zh for each in known.departments.values() if not each.removed}
    for unit in units:
        written = _BRACKET.sub("", unit.name)
        typed = parse_community_unit(written)
        found = names.find_communities(typed or written) if typed or written.endswith("村") else []
        if typed is None and not found:
            others.append(unit)
            continue
        twin = next(filter(None, (active.get(compact(each)) for each in (unit.name, *unit.spellings))), None)
        row = unit.to_row(UnitVerdict.COMMUNITY)
        rows.append(replace(row, community=found[0].name_zh if found else None, same_as=twin))
    return others, rows


class _UnknownSupervisorError(Exception):
    """A street office's row names a supervisor that is no bureau."""


def _group_lines(table: Table) -> tuple[list[_Unit], list[UnitRow]]:
    """Return the units of a table, and the rows that are left out."""
    units: dict[object, _Unit] = {}
    skipped = []
    nameless = list(table.passed_over)
    # A row without a number belongs to the numbered unit of its name, so those come first.
    for line in sorted(table.lines, key=lambda each: each.text("number") is None):
        if (unit := _read_line(line)) is None:
            nameless.append(line.number)
        elif reason := _find_fault(unit):
            skipped.append(unit.to_skipped_row(reason))
        else:
            alike = [] if unit.number else [each for each in units.values() if _is_called(each, unit)]
            if len(alike) > 1:
                skipped.append(unit.to_skipped_row(SkipReason.AMBIGUOUS))
                continue
            first = alike[0] if alike else units.setdefault(unit.number or line.number, unit)
            if first is not unit:
                first.rows += unit.rows
                first.spellings.update(unit.spellings)
                first.supervisor = first.supervisor or unit.supervisor
                # A unit that works in several streets belongs to none.
                first.street = first.street if first.street == unit.street else None
    if nameless:
        skipped.append(
            UnitRow(rows=tuple(sorted(nameless)), verdict=UnitVerdict.SKIPPED, reason=SkipReason.NO_NAME)
        )
    return list(units.values()), skipped


def _read_line(line: Line) -> _Unit | None:
    name = normalise_name(line.text("unit") or "").replace("(", "（").replace(")", "）")
    if not any(map(str.isalnum, name)):
        return None
    street = normalise_street_name(line.text("street") or "")
    # It becomes part of the unit's name, by which the next import finds the unit again.
    if not (street.endswith(("街道", "镇", "乡")) or street.isascii()):
        street += "街道"
    return _Unit(
        number=normalise_own_number(line.text("number") or "") or None,
        street=street or None,
        supervisor=line.text("supervisor"),
        rows=[line.number],
        spellings=Counter([name[: 2 * MAX_NAME_LENGTH]]),
    )


def _find_fault(unit: _Unit) -> SkipReason | None:
    if _LOST.search(unit.name) or not any(map(str.isalpha, unit.name)):
        return SkipReason.UNFIT_NAME
    return SkipReason.UNFIT_NUMBER if unit.number and not is_own_number(unit.number) else None


def _is_called(unit: _Unit, other: _Unit) -> bool:
    return unit.street == other.street and other.spellings.keys() <= unit.spellings.keys()


def _has_number(unit: _Unit, department: Department) -> bool:
    return unit.number is not None and unit.number in (department.number, department.code)


def _is_certain(unit: _Unit, department: Department) -> bool:
    """Return whether a unit is surely this department: by its number, or by its name if it has none."""
    if unit.number is None:
        return compact(unit.name) == compact(department.name_zh)
    return _has_number(unit, department)


def _match_chosen(
    units: list[_Unit], known: Known, chosen: Mapping[str, int | None]
) -> dict[int, Department]:
    """Return the departments that the operator has chosen, by the position of the unit. Raises: Invalid."""
    positions = {row: at for at, unit in enumerate(units) for row in unit.rows}
    found: dict[int, Department] = {}
    for code, row in chosen.items():
        department, at = known.departments.get(code), positions.get(row or 0)
        if (
            department is None
            or not _is_bureau(department)
            or (row is not None and (at is None or at in found))
            or any(_is_certain(unit, department) for other, unit in enumerate(units) if other != at)
        ):
            raise Invalid(
                "the choice of units does not fit this list; check the file again, and choose anew",
                field="units",
            )
        if at is not None:
            found[at] = department
    return found


def _match(units: list[_Unit], known: Known, chosen: Mapping[str, int | None]) -> dict[int, Department]:
    """Return the department that each unit is, by its position: as chosen, or by number, name or street."""

    def has_name(unit: _Unit, each: Department) -> bool:
        return compact(each.name_zh) in map(compact, [unit.name] if unit.street else unit.spellings)

    def has_street(unit: _Unit, each: Department) -> bool:
        return any(list_offices(street, [each]) for street in own_streets[unit.rows[0]] or ())

    def has_usual_name(unit: _Unit, each: Department) -> bool:
        # Different numbers mean different units, unless one name has got a new number.
        if unit.number and each.number:
            return False
        return not department_keys[each.code].isdisjoint(unit_keys[unit.rows[0]])

    unmatched = {code: each for code, each in known.departments.items() if code not in (_SANDBOX, *chosen)}
    own_streets = {unit.rows[0]: list_own_streets(unit.name, known.streets) for unit in units}
    unit_keys = {
        unit.rows[0]: {
            make_name_key(name, known.district_name) for name in ([unit.name] if unit.street else unit.names)
        }
        for unit in units
    }
    department_keys = {
        code: {make_name_key(name, known.district_name) for name in (each.name_zh, *list_former_names(each))}
        for code, each in unmatched.items()
    }
    found = _match_chosen(units, known, chosen)
    for test in (_has_number, has_name, has_street, has_usual_name):
        for at, unit in enumerate(units):
            if at in found:
                continue
            fitting = [each for each in unmatched.values() if test(unit, each)]
            if len(fitting) == 1 or (fitting and test is not has_usual_name):
                found[at] = unmatched.pop(fitting[0].code)
    return found


def _build_department(
    unit: _Unit, old: Department | None, *, taken: Collection[str], is_shared: bool
) -> Department:
    """Return a unit as a department. A name that `is_shared` gets the number, so that people can choose."""
    name = f"{unit.name}（{unit.number}）" if is_shared and unit.number else unit.name
    if old is None:
        old = Department(code=make_code(name, taken), name_zh=name, name_en=name, browser_only=True)
    elif compact(old.name_zh) in map(compact, (name, *unit.spellings)) or unit.name in list_former_names(old):
        # A name that the district has corrected since the last import stays.
        name = old.name_zh
    earlier = list_former_names(old)
    added = [each for each in dict.fromkeys((old.name_zh, *unit.spellings)) if each not in (name, *earlier)]
    return replace(
        old,
        name_zh=name,
        name_en=name if old.name_en == old.name_zh else old.name_en,
        former=", ".join(filter(None, (old.former, *added))),
        number=old.number if unit.number in (None, old.code) else unit.number,
    )


def _add_remit(
    new: Department, unit: _Unit, departments: Mapping[str, Department], known: Known
) -> Department:
    """Give a street office without places its street. Raises: _UnknownSupervisorError."""
    streets = known.streets
    own = list_own_streets(unit.name, streets)
    if own is None or new.code in known.district_wide:
        return new
    remit = new.remit or NEW_REMIT
    if unit.supervisor:
        bureau = find_department(unit.supervisor, departments.values())
        if bureau is None or not _is_bureau(bureau) or list_own_streets(bureau.name_zh, streets) is not None:
            raise _UnknownSupervisorError
        remit = replace(remit, supervisor=bureau.code)
    return replace(new, remit=replace(remit, places=remit.places or own))


def _describe(
    unit: _Unit, old: Department | None, new: Department, departments: Mapping[str, Department]
) -> UnitRow:
    if old is None:
        verdict = UnitVerdict.NEW
    elif old == new:
        verdict = UnitVerdict.UNCHANGED
    else:
        verdict = UnitVerdict.SAME
    row = replace(unit.to_row(verdict), name_zh=new.name_zh, number=new.number, same_as=old and old.name_zh)
    if old is not None and _is_bureau(old) and not _is_certain(unit, old):
        row = replace(row, guessed=old.code)
    if new.remit is None or new.remit.kind is not RemitKind.STREET:
        return row
    return replace(row, places=len(new.remit.places), supervisor=departments[new.remit.supervisor].name_zh)
