"""Works out who the rows of a list of staff are, and which of them have an account. Pure.

Rows of one name are one person, unless login, identity number, phone or e-mail address tell them apart.
Without a login, a person is the account of that name which holds one of their appointments.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import NamedTuple

from chassis.tables.reader import Table
from chassis.tables.values import normalise_name
from chassis.yielding import iter_yielding
from contracts.appointments import Appointment
from contracts.registry.views.staffing import FaultyStaffRow, StaffOutcome
from services.registry.accounts.staff import list_appointments
from services.registry.accounts.staff_reads import Member
from services.registry.accounts.staffing.directory import Directory
from services.registry.accounts.staffing.faults import RowError
from services.registry.accounts.staffing.logins import make_login
from services.registry.accounts.staffing.rows import StaffRow, parse_row, read_name
from services.registry.residents.imports.presence import STAFF, PresenceReader

MAX_APPOINTMENTS = 20
_MARKS = ("login", "id_number", "phone", "email")
Rows = list[StaffRow]


class Person(NamedTuple):
    """A person in the file; `member` is their account, if they have one."""

    rows: Rows
    login: str
    member: Member | None

    @property
    def name(self) -> str:
        """The name in the file."""
        return self.rows[0].name

    @property
    def email(self) -> str:
        """The e-mail address in the file, or an empty string."""
        return _find_identifier(self.rows, "email")

    @property
    def appointments(self) -> tuple[Appointment, ...]:
        """The appointments in the file."""
        return _collect_appointments(self.rows)

    @property
    def added(self) -> tuple[Appointment, ...]:
        """The appointments in the file that the account has never had."""
        return tuple(
            each for each in self.appointments if not (self.member and _has_ever_held(self.member, each))
        )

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
        """The warnings about ignored cells, and about namesakes who were joined or kept apart."""
        rows = (row for each in self.people for row in each.rows if row.has_unfit_email)
        joined = (
            RowError("same_name", first=str(each.rows[0].number)).to_view(row.number, row.name)
            for each in self.people
            if each.outcome is not StaffOutcome.KNOWN
            for row in _find_rows_joined_by_name(each.rows)
        )
        unfit = (RowError("unfit_email").to_view(row.number, row.name) for row in rows)
        return (*unfit, *joined, *self._iter_namesakes())

    def _iter_namesakes(self) -> Iterator[FaultyStaffRow]:
        """Yield a warning for each new person who has an earlier one's name, but another identity number."""
        first: dict[str, Person] = {}
        for each in (each for each in self.people if _find_identifier(each.rows, "id_number")):
            if (other := first.setdefault(each.name, each)) is not each and each.member is None:
                reason = RowError("other_id_number", first=str(other.rows[0].number))
                yield reason.to_view(each.rows[0].number, each.name)


def build_plan(
    table: Table,
    directory: Directory,
    members: Sequence[Member],
    *,
    present_rows: Container[int] = (),
    separate_rows: Container[int] = (),
) -> Plan:
    """Match the rows of a file with the staff accounts, including closed accounts.

    `present_rows` are the rows whose people are confirmed to work here, even if a remark or a struck cell
    suggests that they have left. Each row in `separate_rows` is a different person from the earlier row with
    the same name.
    """
    plan = Plan([], [])
    rows = []
    reader = PresenceReader(table.columns, STAFF)
    for line, absence in map(reader.read, iter_yielding(table.lines)):
        if absence is not None and (absence.is_certain or line.number not in present_rows):
            reason = RowError("gone" if absence.is_certain else "may_be_gone", given=absence.text)
            plan.faults.append(reason.to_view(line.number, read_name(line)))
            continue
        if line.struck and line.number not in present_rows:
            plan.faults.append(RowError("struck_row").to_view(line.number, read_name(line)))
            continue
        try:
            rows.append(parse_row(line, directory))
        except RowError as error:
            plan.faults.append(error.to_view(line.number, read_name(line)))
    accounts = _Accounts(members, reserved={row.login for row in rows})
    groups = [
        part for each in _group_by_person(rows, plan.faults) for part in accounts.split(each, separate_rows)
    ]
    for group in sorted(groups, key=lambda each: each[0].number):
        try:
            plan.people.append(accounts.identify_person(group))
        except RowError as error:
            plan.faults.extend(error.to_view(row.number, row.name) for row in group)
    plan.faults.sort(key=lambda each: each.row)
    return plan


class _Accounts:
    """Assigns an existing account or an unused login to each person in a file.

    `reserved` are the logins that the file itself names.
    """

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
        """Split rows with the same name into one group for each person.

        A row is split off if it is in `separate_rows`, or if another account with that name holds its posts.
        """
        first = self._find_matching_logins(rows[0])
        others: dict[frozenset[str] | int, Rows] = defaultdict(list)
        for row in _find_rows_joined_by_name(rows):
            if (holders := self._find_matching_logins(row)) and first and first.isdisjoint(holders):
                others[holders].append(row)
            elif row.number in separate_rows:
                others[row.number].append(row)
        return [[row for row in rows if not any(row in each for each in others.values())], *others.values()]

    def _find_matching_logins(self, row: StaffRow) -> frozenset[str]:
        """Return the logins of the open, unmatched accounts with a row's name and one of its posts."""
        return frozenset(
            each.login
            for each in self._unclaimed[row.name]
            if each.account.closed_at is None and any(_has_ever_held(each, one) for one in row.appointments)
        )

    def identify_person(self, rows: Rows) -> Person:
        """Return the person that these rows describe, with their account or a new login. Raises: RowError."""
        login = _find_identifier(rows, "login")
        name = rows[0].name
        if len({row.id_number for row in rows} - {""}) > 1:
            raise RowError("login_shared", login=login)
        if login and self._names.setdefault(login, name) != name:
            raise RowError("login_taken", login=login, name=self._names[login])
        member = (
            self._by_login.get(login) if login else self._claim_account(name, _collect_appointments(rows))
        )
        if member is not None and member.account.closed_at is not None:
            raise RowError("account_closed", login=member.login)
        person = Person(rows, member.login if member else login or make_login(name, self._taken), member)
        held = () if member is None else list_appointments(member.account)
        if person.added and len(held) + len(person.added) > MAX_APPOINTMENTS:
            raise RowError("too_many_posts", most=str(MAX_APPOINTMENTS))
        self._taken.add(person.login)
        return person

    def _claim_account(self, name: str, appointments: Sequence[Appointment]) -> Member | None:
        """Find the account with this name that has held one of these posts, and mark it as matched.

        Accounts that are already matched are skipped, and an open account is preferred to a closed one.
        Return None for a new person.

        Raises: RowError if an open account has the name, but no account with the name has held one of the
        posts.
        """
        namesakes = self._unclaimed[name]
        same = [each for each in namesakes if any(_has_ever_held(each, one) for one in appointments)]
        if found := min(same, key=lambda each: each.account.closed_at is not None, default=None):
            namesakes.remove(found)
            return found
        # Somebody else's account must not get these appointments, nor the same person a second account.
        if other := next((each for each in namesakes if each.account.closed_at is None), None):
            raise RowError("namesake", login=other.login)
        return None


def _group_by_person(rows: Iterable[StaffRow], faults: list[FaultyStaffRow]) -> Iterator[Rows]:
    """Yield the rows of each person. Rows that could belong to several people are added to `faults`."""
    by_name: dict[str, list[Rows]] = defaultdict(list)
    # Rows that say who they are come first, so that the order of the file makes no difference.
    for row in sorted(rows, key=lambda each: [not getattr(each, mark) for mark in _MARKS]):
        groups = by_name[row.name]
        fitting = [each for each in groups if _is_same_person(row, each) is not False]
        fitting = [each for each in fitting if _is_same_person(row, each)] or fitting
        if len(fitting) > 1:
            faults.append(RowError("which_namesake").to_view(row.number, row.name))
        elif fitting:
            fitting[0].append(row)
        else:
            groups.append([row])
    for groups in by_name.values():
        yield from (sorted(each, key=lambda row: row.number) for each in groups)


def _find_rows_joined_by_name(rows: Rows) -> Rows:
    """Return a person's later rows that share no identifier with an earlier one."""
    return [row for at, row in enumerate(rows) if at and not _is_same_person(row, rows[:at])]


def _is_same_person(row: StaffRow, rows: Rows) -> bool | None:
    """Compare a row with a person's rows by the first identifier of `_MARKS` that both have.

    Return None if they have no identifier in common.
    """
    pairs = ((getattr(row, mark), _find_identifier(rows, mark)) for mark in _MARKS)
    return next((mine == theirs for mine, theirs in pairs if mine and theirs), None)


def _find_identifier(rows: Rows, mark: str) -> str:
    return next(filter(None, (getattr(row, mark) for row in rows)), "")


def _collect_appointments(rows: Rows) -> tuple[Appointment, ...]:
    return tuple(dict.fromkeys(each for row in rows for each in row.appointments))


def _has_ever_held(member: Member, wanted: Appointment) -> bool:
    """Return whether an account has ever had this role at this place.

    Past appointments count, so that importing a file does not restore an ended one.
    """
    return any(
        set(wanted.roles) <= set(each.roles)
        and all(
            getattr(wanted, place) in {None, getattr(each, place)}
            for place in ("community", "grid", "department")
        )
        for each in list_appointments(member.account)
    )
