"""Invented rosters by address, with identity numbers and phones that belong to nobody."""

import csv
import io
from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from services.registry.residents.people.id_number import compute_check_digit

HEADING = ("社区", "网格", "小区", "楼", "单元", "门牌", "与户主关系", "姓名", "身份证号", "电话")
FLATS_IN_A_BUILDING = 50
_FLATS_IN_A_DOORWAY, _BUILDINGS_IN_AN_ESTATE = 10, 20
_SPELLINGS = ("{}号楼", "{}栋", "{}幢", "{}#", "{}")
_DAYS = 25_000


def make_roster(
    persons: int, grids: Sequence[tuple[str, str]], *, first: int = 0, real: bool = False
) -> bytes:
    """Return a CSV file with two persons in each flat; the buildings lie in `grids` in turn.

    Each grid is a pair of names: its community's and its own. Persons are numbered from `first`, a multiple
    of a hundred, and the number decides the home. Use `real` for a production cell, which refuses made-up ID
    and phone numbers: people then have a birthday, and a phone from the range that China keeps for devices.
    """
    stream = io.StringIO()
    table = csv.writer(stream)
    table.writerow([each.replace("身份证号", "出生日期") if real else each for each in HEADING])
    table.writerows(_iter_rows(range(first, first + persons), grids, real=real))
    return stream.getvalue().encode("gb18030")


def _iter_rows(
    numbers: range, grids: Sequence[tuple[str, str]], *, real: bool
) -> Iterator[tuple[object, ...]]:
    for number in numbers:
        building, flat = divmod(number // 2, FLATS_IN_A_BUILDING)
        doorway, door = divmod(flat, _FLATS_IN_A_DOORWAY)
        estate, in_estate = divmod(building, _BUILDINGS_IN_AN_ESTATE)
        born = date(1940, 1, 1) + timedelta(days=number % _DAYS)
        digits = f"9998{number // _DAYS:02d}{born:%Y%m%d}000"
        yield (
            *grids[building % len(grids)],
            f"示例花园{estate + 1}期",
            _SPELLINGS[flat % len(_SPELLINGS)].format(in_estate + 1),
            doorway + 1,
            f"{door // 2 + 1}0{door % 2 + 1}",
            ("户主", "配偶")[number % 2],
            f"{'王李张刘陈'[number % 5]}{chr(0x4E00 + number % 5_000)}{chr(0x4E00 + number * 7 % 4_999)}",
            *(
                (born, f"1440{number:07d}")
                if real
                else (digits + compute_check_digit(digits), f"1209{number:07d}")
            ),
        )
