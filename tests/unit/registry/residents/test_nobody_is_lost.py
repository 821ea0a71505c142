"""A register that is imported, changed in every way and imported again."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple
from uuid import UUID

import msgspec
from hypothesis import given
from hypothesis import strategies as st

from chassis.tables.cells import Cell
from chassis.tables.reader import Line
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.newcomer import parse_newcomer
from services.registry.residents.imports.persons import ExistingRecords, compare_with_register
from services.registry.residents.people.identity import Register, RegisteredPerson
from services.registry.residents.people.person import Household
from tests.unit.registry.neighbours import an_id_number

HOMES = {code: Household(code, date(2012, 6, 1), None, "c02") for code in ("h1", "h2", "h3")}
BORN = (date(1965, 3, 2), date(1990, 12, 31), date(2019, 6, 1))
LEFT, TODAY = date(2026, 2, 1), date(2026, 3, 1)


class Somebody(NamedTuple):
    """A person in reality, and how a clerk writes them down; the address tells them apart in the test."""

    number: int
    home: str
    name: str
    birthday: date
    phone: str
    has_id_number: bool

    @property
    def address(self) -> str:
        return f"{self.number}号"

    def line(self, row: int, *, with_number: bool = True, blank: str = "") -> Line:
        texts = {
            "household": self.home,
            "relation": "其他",
            "name": blank.join(self.name),
            "birthday": self.birthday.isoformat(),
            "phone": self.phone,
            "address": self.address,
        }
        if self.has_id_number and with_number:
            texts["id_number"] = an_id_number(self.birthday, self.number)
        return Line(row, {column: Cell(text) for column, text in texts.items()})


def people() -> st.SearchStrategy[list[Somebody]]:
    """Families whose members share phones and birthdays; nobody has a namesake at home or of the same age."""
    one = st.tuples(
        st.sampled_from(sorted(HOMES)),
        st.sampled_from(("王芳", "王伟", "李娜", "李明")),
        st.sampled_from(BORN),
        st.sampled_from(("12000000001", "12000000002", "12000000003")),
        st.booleans(),
    )
    drawn = st.lists(one, min_size=1, max_size=9, unique_by=(lambda each: each[:2], lambda each: each[1:3]))
    return drawn.map(lambda found: [Somebody(number, *each) for number, each in enumerate(found, start=1)])


def imported(known: dict[UUID, RegisteredPerson], lines: Iterable[Line], *, correct: bool) -> set[str]:
    """Import a file without the rows that a clerk is asked about; return the addresses of the others."""
    wanted = list(lines)
    while True:
        faults = Faults()
        rows = [parse_newcomer(line, faults, demo=True, today=TODAY) for line in wanted]
        on_record = ExistingRecords(households=HOMES, heads={}, register=Register(known.values()))
        found = compare_with_register(rows, on_record, faults, community="c02", today=TODAY, correct=correct)
        if not faults.found:
            break
        wanted = [line for line in wanted if not faults.has_fault(line.number)]
    for each in found.newcomers:
        homes = each.homes | (known[each.person.person_id].homes if each.person.person_id in known else set())
        known[each.person.person_id] = each._replace(homes=frozenset(homes))
    for change in found.changes:
        before = known[change.person.person_id]
        known[change.person.person_id] = before._replace(person=change.person, latest=change.residence)
    return {line.text("address") or "" for line in wanted}


def leave(known: dict[UUID, RegisteredPerson], addresses: Iterable[str]) -> None:
    for person_id, each in known.items():
        if each.person.address in addresses and each.latest is not None:
            ended = msgspec.structs.replace(each.latest, valid_to=LEFT)
            known[person_id] = each._replace(latest=ended)


@given(everybody=people(), data=st.data())
def test_nobody_is_lost_doubled_or_merged_with_somebody_else(
    everybody: list[Somebody], data: st.DataObject
) -> None:
    known: dict[UUID, RegisteredPerson] = {}
    first = data.draw(st.sets(st.sampled_from(everybody)), label="on the first file")
    there = imported(
        known, [each.line(row) for row, each in enumerate(sorted(first), start=2)], correct=False
    )
    left = [each for each in sorted(there) if data.draw(st.booleans(), label=f"{each} left")]
    leave(known, left)
    later = []
    for row, each in enumerate(data.draw(st.permutations(everybody), label="the second file"), start=2):
        phone = data.draw(st.sampled_from((each.phone, "12000000004")), label="phone")
        with_number, blank = data.draw(st.booleans()), data.draw(st.sampled_from(("", "　")))
        written = each._replace(phone=phone)
        is_numbered = each.has_id_number and with_number
        # Nobody could know who comes back under another name and without a number.
        if (is_numbered or each.address in there.difference(left)) and data.draw(
            st.booleans(), label="renamed"
        ):
            written = written._replace(name=f"{each.name[0]}改{each.number}")
        if is_numbered and data.draw(st.booleans(), label="in another household"):
            written = written._replace(home="h3")
        later.append(written.line(row, with_number=with_number, blank=blank))
    there |= imported(known, later, correct=data.draw(st.booleans(), label="correct"))
    assert sorted(str(each.person.address) for each in known.values()) == sorted(there)
    names = {each.address: each.name for each in everybody}
    assert all(each.person.name[0] == names[str(each.person.address)][0] for each in known.values())
