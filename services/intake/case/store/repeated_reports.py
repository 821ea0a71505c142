"""Joins a repeated report to the open case with the same reporter, text and place."""

from collections import defaultdict
from collections.abc import Iterator
from hashlib import md5
from operator import attrgetter
from uuid import UUID

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.commands.cases import AddEvidence, ReportCase
from contracts.procedures import PROCEDURES
from contracts.vocabulary import Evidence, MediaKind
from services.distance import measure_distance_m
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.guards import MAX_FILES
from services.intake.case.model.case import Case
from services.intake.case.model.states import UNRESOLVED, By, State
from services.intake.case.steps.corrections import add_evidence
from services.intake.case.store.repository import CaseStore
from services.intake.reference.repository import filter_valid_codes

# Two positions of one phone differ by this much; the next street lamp is further away.
SAME_SPOT_M = 20.0
# A case that waits for its reporter may lapse, and after a result the same words are news.
_JOINABLE = frozenset(UNRESOLVED) - {State.AWAITING_REPORTER}
_SAME_WORDS = """
SELECT key, reporter_id, case_id FROM unnest(%(keys)s::text[]) AS key, LATERAL (
    SELECT reporter_id, case_id FROM cases
    WHERE md5(grid || text) = key AND closed_at IS NULL AND aside_at IS NULL
    ORDER BY reported_at DESC LIMIT 50
) AS latest
"""
_Reports = tuple[tuple[UUID | None, UUID], ...]
_JOINED = """
SELECT master_id, grid, reporter_id, case_id FROM cases
WHERE master_id = ANY(%(incidents)s) AND grid = ANY(%(grids)s) AND reported_by = 'resident'
"""
_SAID = attrgetter("master_id", "report.text", "place.address", "place.building", "place.household")
_MATTER = attrgetter("place.address", "place.household", "confidential", "accusation")
_Key = tuple[UUID, str]


class SameWords(Store[str, _Reports]):
    """The reporters and ids of open cases, by a hash of their grid and text."""

    def load_many(self, keys: list[str]) -> dict[str, _Reports]:
        """Read the latest matching cases, without locking them."""
        found: dict[str, _Reports] = {}
        for key, reporter_id, case_id in direct.rows(self.connection, _SAME_WORDS, {"keys": keys}):
            found[key] = (*found.get(key, ()), (reporter_id, case_id))
        return found

    def save_many(self, changes: list[Change[str, _Reports]]) -> None:
        """Write nothing, because a database index on the cases already holds the hash."""


def list_prefetch_keys(command: ReportCase) -> list[str]:
    """Return the key to prefetch for a report whose text is not cleaned yet."""
    return [_hash_report(command.grid_code or "", command.text.strip())]


def join(new: Case, command: ReportCase, uow: UnitOfWork) -> Outcome | None:
    """Return the open case that an unsaved report repeats, with any new files added; otherwise None.

    A danger is never joined to an earlier case. Neither is a report that staff enter for somebody, because
    staff could then find out what that person has reported by guessing the text.
    """
    is_own = new.report.reported_by in {By.RESIDENT, By.GRID_WORKER} and uow.principal.window_reports is None
    if not is_own or new.report.anonymous or new.danger.is_active or command.separate is True:
        return None
    store = uow.store(SameWords)
    key = _hash_report(new.place.grid, new.report.text)
    known = store.get(key) or ()
    for case in _load_own(new, known, uow):
        if case is None or case.state not in _JOINABLE or not _is_same_matter(new, case):
            continue
        held = {each.sha256 for each in case.documents}
        files = tuple(each for each in command.evidence if each.sha256 not in held)
        if not files:
            return Outcome(case, (), ())
        if _can_take(case, files):
            addition = AddEvidence(command_id=command.command_id, case_id=case.case_id, evidence=files)
            return add_evidence(case, addition, uow.principal, now=uow.now)
    store.put(key, ((new.report.reporter_id, new.case_id), *known))
    return None


def _load_own(new: Case, known: _Reports, uow: UnitOfWork) -> Iterator[Case | None]:
    """Load the earlier cases of the same reporter among `known`.

    Cases that this session may not open are left out, because a relative may be using the session.
    """
    own = (
        case_id
        for reporter_id, case_id in known
        if reporter_id == new.report.reporter_id and uow.principal.may_open(case_id)
    )
    return map(uow.store(CaseStore).get, own)


def _hash_report(grid: str, text: str) -> str:
    return md5((grid + text).encode(errors="replace"), usedforsecurity=False).hexdigest()


def _is_same_matter(new: Case, case: Case) -> bool:
    is_near = new.place.point is None or (
        case.place.point is not None and measure_distance_m(new.place.point, case.place.point) <= SAME_SPOT_M
    )
    is_alike = _MATTER(new) == _MATTER(case)
    # A grid worker may describe the private matters of two households in the same words.
    is_one_household = (
        case.report.reported_by is By.RESIDENT
        or PROCEDURES[case.procedure].public
        or bool(case.place.household)
    )
    return (
        is_near
        and is_alike
        and is_one_household
        and new.classification.category in {None, case.classification.category}
    )


def _can_take(case: Case, files: tuple[Evidence, ...]) -> bool:
    """Return whether new files may be added to a case as illustrations of the same text.

    A recording may not be added, because it may be about something else. A grid worker's files may not be
    added either, because a grid worker uses the same text for different matters, such as every heap of
    rubbish.
    """
    is_illustration = bool(case.report.text) and all(each.kind is not MediaKind.SOUND for each in files)
    return (
        is_illustration
        and case.report.reported_by is By.RESIDENT
        and len(case.documents) + len(files) <= MAX_FILES
    )


class JoinedReports(Store[_Key, _Reports]):
    """The reporter and case id of each resident's report in an incident, by incident and grid."""

    def load_many(self, keys: list[_Key]) -> dict[_Key, _Reports]:
        """Read the joined reports without locking them."""
        params = {"incidents": [each for each, _ in keys], "grids": [each for _, each in keys]}
        found = defaultdict(list)
        for incident_id, grid, reporter_id, case_id in direct.rows(self.connection, _JOINED, params):
            found[incident_id, grid].append((reporter_id, case_id))
        return {key: tuple(found[key]) for key in keys}

    def save_many(self, changes: list[Change[_Key, _Reports]]) -> None:
        """Write nothing: each case stores its incident."""


def list_joined_keys(command: ReportCase) -> list[_Key]:
    """Return the (incident, grid) key to prefetch for a report that names both, or else no key."""
    return [(command.incident, each) for each in filter_valid_codes(command.grid_code) if command.incident]


def find_repeated_report(new: Case, uow: UnitOfWork) -> Outcome | None:
    """Return the resident's earlier report in the incident, if a new, unsaved report repeats it exactly."""
    is_own = new.report.reported_by is By.RESIDENT and uow.principal.window_reports is None
    if new.incident_id is None or not is_own or new.report.anonymous or new.documents:
        return None
    store = uow.store(JoinedReports)
    key = (new.incident_id, new.place.grid)
    known = store.get(key) or ()
    for case in _load_own(new, known, uow):
        if case is not None and _SAID(case) == _SAID(new):
            return Outcome(case, (), ())
    store.put(key, ((new.report.reporter_id, new.case_id), *known))
    return None
