"""Reads the rows of a list of staff. Pure."""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from chassis.mail import is_address
from chassis.tables.cells import compact, to_half_width
from chassis.tables.heading import Layout
from chassis.tables.reader import Line
from chassis.tables.values import normalise_name
from contracts.appointments import Appointment
from contracts.vocabulary import Role
from services.registry.accounts.account import MAX_NAME_LENGTH, is_login
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.faults import RowError
from services.registry.accounts.staffing.posts import (
    has_title,
    is_local_post,
    parse_centre_roles,
    parse_local_roles,
    parse_roles,
    parse_roles_without_unit,
)
from services.registry.places.organisation.names import STREET_HEADINGS, VILLAGE_HEADINGS
from services.registry.residents.imports.presence import NOTES
from services.wording import is_printable_line

LAYOUT = Layout(
    {
        "name": ("姓名", "名字", "人员姓名", "工作人员", "工作人员姓名"),
        "post": ("岗位", "角色", "岗位名称", "工作岗位", "职务", "职位", "role"),
        "street": STREET_HEADINGS,
        "community": ("社区", "所在社区", "所属社区", "社区名称", *VILLAGE_HEADINGS),
        "grid": ("网格", "所在网格", "所属网格", "负责网格", "责任网格", "网格名称"),
        "department": ("部门", "所在部门", "所属部门", "部门名称"),
        "unit": (
            "单位",
            "所在单位",
            "工作单位",
            "所属单位",
            "单位名称",
            "社区/网格/部门",
            "社区/部门",
            "社区/网格",
        ),
        "phone": ("手机号", "手机", "手机号码", "电话", "联系电话", "联系方式"),
        "id_number": ("身份证号", "身份证号码", "身份证", "公民身份号码", "证件号码", "身份证件号码"),
        "login": ("登录名", "用户名", "账号", "登录账号"),
        "email": ("邮箱", "电子邮箱", "电子邮件", "e-mail"),
    },
    needed=("name", "post"),
    alternatives=("post", "phone", "unit", "street", "community"),
    reports_hidden=True,
    notes=NOTES,
)
_MAX_CELL_LENGTH = 200
_BETWEEN = re.compile(r"[、,;]")
_LOST = re.compile("[?\ufffd]")
_MOBILE_DIGITS = 11
# Anything shorter is a stand-in such as 0, which two people may well share.
_MIN_PHONE_DIGITS = 7
# Lists often hide the middle of the number; what is left still tells namesakes apart.
_ID_NUMBER = re.compile(r"[0-9*]{14,17}[0-9X*]")


class StaffRow(NamedTuple):
    """A row without a fault. Login, phone, e-mail address and identity number may be empty."""

    number: int
    name: str
    appointments: tuple[Appointment, ...]
    login: str
    phone: str
    email: str
    has_unfit_email: bool = False
    id_number: str = ""


def read_name(line: Line) -> str:
    """Return the name in a row, empty if it has none."""
    return normalise_name(_read_cell(line, "name"))


def parse_row(line: Line, directory: Directory) -> StaffRow:
    """Parse and validate a row of a staff list. Raises: RowError."""
    if line.hidden:
        raise RowError("hidden_row")
    if line.differing:
        raise RowError("columns_differ", given=LAYOUT.get_heading(min(line.differing)))
    name = _validate_name(read_name(line))
    appointments = tuple(dict.fromkeys(_parse_appointments(line, directory)))
    login = _restore_digits(_read_cell(line, "login")).lower()
    email = compact(_read_cell(line, "email")).lower()
    if login and not is_login(login):
        raise RowError("unfit_login")
    is_unfit = bool(email) and not is_address(email)
    return StaffRow(
        line.number,
        name,
        appointments,
        login,
        _read_phone(line),
        "" if is_unfit else email,
        is_unfit,
        _read_id_number(line),
    )


def _read_phone(line: Line) -> str:
    digits = re.sub(r"\D", "", _restore_digits(_read_cell(line, "phone")))[-_MOBILE_DIGITS:]
    return digits if len(digits) >= _MIN_PHONE_DIGITS else ""


def _read_id_number(line: Line) -> str:
    text = compact(_read_cell(line, "id_number")).lstrip("'").upper()
    return text if _ID_NUMBER.fullmatch(text) and text.strip("0*") else ""


def _read_cell(line: Line, column: str) -> str:
    return to_half_width((line.text(column) or "")[:_MAX_CELL_LENGTH]).strip()


def _restore_digits(text: str) -> str:
    """Undo what spreadsheets do to long numbers: `'138…`, `138….0` and `1.38…E+10`."""
    plain = compact(text).lstrip("'")
    if re.fullmatch(r"\d{1,15}\.0|\d\.\d+[eE]\+?1?\d", plain):
        return f"{float(plain):.0f}"
    return plain


def _validate_name(name: str) -> str:
    if not name:
        raise RowError("name_missing")
    if _LOST.search(name):
        raise RowError("character_lost")
    if _BETWEEN.search(name):
        raise RowError("several_names")
    if not is_printable_line(name, MAX_NAME_LENGTH):
        raise RowError("unfit_name")
    return name


def _parse_appointments(line: Line, directory: Directory) -> Iterator[Appointment]:
    """Yield an appointment for each role and place; a role ignores the places that it does not need."""
    community, grid, department, unit = (
        _read_cell(line, column) for column in ("community", "grid", "department", "unit")
    )
    employer = department or unit
    street, post = directory.split_street(_read_cell(line, "post"))
    # 青石镇调度员 is a 镇调度员.
    post = f"镇{post}" if street else post
    directory = directory.narrow(_read_cell(line, "street") or directory.split_street(employer)[0] or street)
    is_local = directory.is_in_street(community=community, unit=employer) or (
        is_local_post(post) and not directory.find_department(employer)
    )
    if is_local:
        unit = "" if community else _read_local_unit(employer, directory)
        roles = parse_local_roles(post, in_community=bool(community or unit))
    else:
        roles = _parse_roles(post, directory, community=community, department=department, unit=unit)
    for role in roles:
        if role is Role.GRID_WORKER:
            yield from _parse_grid_appointments(grid, community, unit, directory)
        elif role in (Role.CLERK, Role.COMMITTEE):
            for each in _split_names(community or unit, missing="community_missing"):
                yield Appointment(roles=(role,), community=_find_community(each, directory))
        elif role is not Role.DEPARTMENT:
            yield Appointment(roles=(role,))
        elif employer or is_local:
            found = (
                directory.get_office(community or unit) if is_local else directory.get_department(employer)
            )
            yield Appointment(roles=(role,), department=found.code)
        else:
            raise RowError("department_missing")


def _read_local_unit(unit: str, directory: Directory) -> str:
    """Return the employer `unit` of somebody who works in a street, if it names one or more communities.

    Return "" if it is the street office or a department. Raises: RowError if it is none of these.
    """
    if directory.is_part_of_office(unit) or directory.find_department(unit):
        return ""
    for each in _split_names(unit, missing="community_missing"):
        _require_community(each, directory)
    return unit


def _parse_roles(
    post: str, directory: Directory, *, community: str, department: str, unit: str
) -> tuple[Role, ...]:
    """Parse the roles of a post. The role of a job title depends on the unit. Raises: RowError."""
    if directory.split_street(department or unit)[0]:
        return parse_local_roles(post, in_community=False)
    if community:
        return parse_roles(post, in_department=False)
    if not (department or unit):
        return parse_roles_without_unit(post)
    if directory.is_centre(department or unit):
        return parse_centre_roles(post)
    in_department = bool(department or (unit and directory.find_department(unit)))
    if unit and not in_department and has_title(post):
        for each in _split_names(unit, missing="community_missing"):
            _require_community(each, directory)
    return parse_roles(post, in_department=in_department)


def _require_community(unit: str, directory: Directory) -> None:
    """Check that a unit's name is that of a known community or grid.

    If it is not, the error says that the name may also be a misspelt department.

    Raises: RowError.
    """
    try:
        _find_community(unit, directory)
    except RowError as error:
        if error.code in {"unknown_community", "no_places"}:
            raise directory.make_unknown_unit_error(unit) from error
        raise


def _parse_grid_appointments(
    grids: str, community: str, unit: str, directory: Directory
) -> Iterator[Appointment]:
    """Yield a grid worker's appointment for each grid named in the grid column, or else the unit column."""
    within = directory.get_community(community) if community else None
    if within is None and unit:
        with suppress(RowError):
            within = directory.get_community(unit)
            unit = ""
    named = _split_names(grids or unit, missing="grid_missing") if grids or unit else []
    for found in [directory.get_grid(each, within) for each in named] or [directory.get_only_grid(within)]:
        yield Appointment(roles=(Role.GRID_WORKER,), community=found.parent, grid=found.code)


def _find_community(text: str, directory: Directory) -> str | None:
    """Return the community that a text names or, if the text names a grid, that grid's community.

    Raises: RowError.
    """
    if text.endswith("网格"):
        return directory.get_grid(text, None).parent
    return directory.get_community(text).code


def _split_names(text: str, *, missing: str) -> list[str]:
    if found := [name for each in _BETWEEN.split(text) if (name := each.strip())]:
        return found
    raise RowError(missing)
