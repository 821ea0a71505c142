"""Works out who the rows of a list of staff are, and which of them have an account. Pure.

Rows of one name are one person, unless login, phone or e-mail address tell them apart. Without a login, a
person is the account of that name which holds one of their appointments.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import NamedTuple

from chassis.tables.reader import Table
from chassis.tables.values import normalise_name
from chassis.yielding import iter_yielding
from contracts.appointments import Appointment
from contracts.registry.views.staffing import FaultyStaffRow, StaffOutcome
from services.registry.accounts.staff import appointments_of
from services.registry.accounts.staff_reads import Member
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.faults import RowError
from services.registry.accounts.staffing.logins import login_for
from services.registry.accounts.staffing.rows import StaffRow, name_in, row_of
from services.registry.residents.imports.presence import STAFF, PresenceReader

MOST_APPOINTMENTS = 20
_MARKS = ("login", "phone", "email")
Rows = list[StaffRow]


class Person(NamedTuple):
    """Somebody of the file; `member` is their account, if they have one."""

    rows: Rows
    login: str
    member: Member | None

    @property
    def name(self) -> str:
        """The name in the file."""
        return self.rows[0].name

    @property
    def email(self) -> str:
        """The e-mail address in the file, or nothing."""
        return _mark(self.rows, "email")

    @property
    def appointments(self) -> tuple[Appointment, ...]:
        """The appointments in the file."""
        return _appointments(self.rows)

    @property
    def added(self) -> tuple[Appointment, ...]:
        """Those of the appointments that the account has never had."""
        return tuple(each for each in self.appointments if not (self.member and _holds(self.member, each)))

    @property
    def outcome(self) -> StaffOutcome:
        """What the file does for this person."""
        if self.member is None:
            return StaffOutcome.NEW
        return StaffOutcome.EXTENDED if self.added else StaffOutcome.KNOWN


class Plan(NamedTuple):
    """The people of a file and its faulty rows, both in the file's order."""

    people: list[Person]
    faults: list[FaultyStaffRow]

    @property
    def warnings(self) -> tuple[FaultyStaffRow, ...]:
        """The cells that are left out of these people's rows, and the rows joined by name alone."""
        rows = (row for each in self.people for row in each.rows if row.has_unfit_email)
        joined = (
            RowError("same_name", first=str(each.rows[0].number)).view(row.number, row.name)
            for each in self.people
            if each.outcome is not StaffOutcome.KNOWN
            for row in _joined_by_name(each.rows)
        )
        return (*(RowError("unfit_email").view(row.number, row.name) for row in rows), *joined)


def plan_of(
    table: Table,
    directory: Directory,
    members: Sequence[Member],
    *,
    present_rows: Container[int] = (),
    separate_rows: Container[int] = (),
) -> Plan:
    """Match the rows of a file with the accounts, including closed ones.

    The people of `present_rows` are confirmed to work here, whatever a remark mentions.
    Each of `separate_rows` is another person than the namesake above it.
    """
    plan, rows = Plan([], []), []
    reader = PresenceReader(table.columns, STAFF)
    for line, absence in map(reader.read, iter_yielding(table.lines)):
        if absence is not None and (absence.is_certain or line.number not in present_rows):
            reason = RowError("gone" if absence.is_certain else "may_be_gone", given=absence.text)
            plan.faults.append(reason.view(line.number, name_in(line)))
            continue
        try:
            rows.append(row_of(line, directory))
        except RowError as error:
            plan.faults.append(error.view(line.number, name_in(line)))
    accounts = _Accounts(members, reserved={row.login for row in rows})
    groups = [part for each in _groups(rows, plan.faults) for part in accounts.split(each, separate_rows)]
    for group in sorted(groups, key=lambda each: each[0].number):
        try:
            plan.people.append(accounts.person_of(group))
        except RowError as error:
            plan.faults.extend(error.view(row.number, row.name) for row in group)
    plan.faults.sort(key=lambda each: each.row)
    return plan


class _Accounts:
    """Gives each person their account or a free login; `reserved` are the logins that the file names."""

    def __init__(self, members: Sequence[Member], *, reserved: set[str]) -> None:
        self._by_login = {each.login: each for each in members}
        self._names = {each.login: normalise_name(each.account.display_name) for each in members}
        self._taken = reserved | self._by_login.keys()
        self._unclaimed: dict[str, list[Member]] = defaultdict(list)
        # `zhangsan2` before `zhangsan10`, as they were made.
        for each in sorted(members, key=lambda each: (len(each.login), each.login)):
            if each.login not in reserved:
                self._unclaimed[self._names[each.login]].append(each)

    def split(self, rows: Rows, separate_rows: Container[int]) -> list[Rows]:
        """Split off the rows that are said to be somebody else, or whose posts another namesake holds."""
        first = self._holders(rows[0])
        others: dict[frozenset[str] | int, Rows] = defaultdict(list)
        for row in _joined_by_name(rows):
            if (holders := self._holders(row)) and first and first.isdisjoint(holders):
                others[holders].append(row)
            elif row.number in separate_rows:
                others[row.number].append(row)
        return [[row for row in rows if not any(row in each for each in others.values())], *others.values()]

    def _holders(self, row: StaffRow) -> frozenset[str]:
        return frozenset(
            each.login
            for each in self._unclaimed[row.name]
            if each.account.closed_at is None and any(_holds(each, one) for one in row.appointments)
        )

    def person_of(self, rows: Rows) -> Person:
        """Return who these rows are. Raises: RowError."""
        login, name = _mark(rows, "login"), rows[0].name
        if login and self._names.setdefault(login, name) != name:
            raise RowError("login_taken", login=login, name=self._names[login])
        member = self._by_login.get(login) if login else self._claim(name, _appointments(rows))
        if member is not None and member.account.closed_at is not None:
            raise RowError("account_closed", login=member.login)
        person = Person(rows, member.login if member else login or login_for(name, self._taken), member)
        held = () if member is None else appointments_of(member.account)
        if person.added and len(held) + len(person.added) > MOST_APPOINTMENTS:
            raise RowError("too_many_posts", most=str(MOST_APPOINTMENTS))
        self._taken.add(person.login)
        return person

    def _claim(self, name: str, appointments: Sequence[Appointment]) -> Member | None:
        namesakes = self._unclaimed[name]
        same = [each for each in namesakes if any(_holds(each, one) for one in appointments)]
        if found := min(same, key=lambda each: each.account.closed_at is not None, default=None):
            namesakes.remove(found)
            return found
        # Somebody else's account must not get these appointments, nor the same person a second account.
        if other := next((each for each in namesakes if each.account.closed_at is None), None):
            raise RowError("namesake", login=other.login)
        return None


def _groups(rows: Iterable[StaffRow], faults: list[FaultyStaffRow]) -> Iterator[Rows]:
    """Yield the rows of each person, and add those that could be of several to `faults`."""
    by_name: dict[str, list[Rows]] = defaultdict(list)
    # Rows that say who they are come first, so that the order of the file makes no difference.
    for row in sorted(rows, key=lambda each: [not getattr(each, mark) for mark in _MARKS]):
        groups = by_name[row.name]
        fitting = [each for each in groups if _likeness(row, each) is not False]
        fitting = [each for each in fitting if _likeness(row, each)] or fitting
        if len(fitting) > 1:
            faults.append(RowError("which_namesake").view(row.number, row.name))
        elif fitting:
            fitting[0].append(row)
        else:
            groups.append([row])
    for groups in by_name.values():
        yield from (sorted(each, key=lambda row: row.number) for each in groups)


def _joined_by_name(rows: Rows) -> Rows:
    """Return a person's later rows that share no login, phone or e-mail address with an earlier one."""
    return [row for at, row in enumerate(rows) if at and not _likeness(row, rows[:at])]


def _likeness(row: StaffRow, rows: Rows) -> bool | None:
    """Return whether a row is of the person in `rows`, by the first mark that both have; None without one."""
    pairs = ((getattr(row, mark), _mark(rows, mark)) for mark in _MARKS)
    return next((mine == theirs for mine, theirs in pairs if mine and theirs), None)


def _mark(rows: Rows, mark: str) -> str:
    return next(filter(None, (getattr(row, mark) for row in rows)), "")


def _appointments(rows: Rows) -> tuple[Appointment, ...]:
    return tuple(dict.fromkeys(each for row in rows for each in row.appointments))


def _holds(member: Member, wanted: Appointment) -> bool:
    """Return whether an account has this role at this place in any period, so that a file revives none."""
    return any(
        set(wanted.roles) <= set(each.roles)
        and all(
            getattr(wanted, place) in {None, getattr(each, place)}
            for place in ("community", "grid", "department")
        )
        for each in appointments_of(member.account)
    )
