"""Attaches reports to open incidents, for the handlers of reports and merges."""

from collections import defaultdict
from collections.abc import Sequence
from operator import attrgetter
from uuid import UUID

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.intake.commands.cases import MergeCase, ReportCase
from services.intake.case.advancing import Actor, Entry, Outcome
from services.intake.case.case import Case
from services.intake.case.errors import MasterNotOpen
from services.intake.case.joining.attaching import attach
from services.intake.case.joining.matching import match_incident, must_stay_separate
from services.intake.case.joining.targets import JoinTarget, OpenIncidents
from services.intake.case.permissions import authorize_actor
from services.intake.case.repository import CaseStore
from services.intake.case.states import By, Step
from services.intake.reference.repository import filter_valid_codes
from services.intake.suggestion.suggesting import load_suggester

_JOINED = """
SELECT master_id, grid, reporter_id, case_id FROM cases
WHERE master_id = ANY(%(incidents)s) AND grid = ANY(%(grids)s) AND reported_by = 'resident'
"""
_SAID = attrgetter("master_id", "text", "address", "building", "household")
_Key = tuple[UUID, str]
_Reports = tuple[tuple[UUID | None, UUID], ...]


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


def list_prefetch_keys(command: ReportCase) -> list[_Key]:
    """Return the key to prefetch for a report that names an incident."""
    return [(command.incident, each) for each in filter_valid_codes(command.grid_code) if command.incident]


def find_incident_to_join(
    case: Case, timeline: Sequence[Entry], *, uow: UnitOfWork, chosen: UUID | None = None
) -> JoinTarget | None:
    """Return the open incident that a report joins, if any."""
    incidents = uow.store(OpenIncidents).all()
    if not any(each.covers(case) for each in incidents):
        return None
    suggester = load_suggester(uow.connection, to_local_day(uow.now))
    return match_incident(case, timeline, incidents, suggester, chosen=chosen)


def join_by_rule(
    case: Case, timeline: Sequence[Entry], *, uow: UnitOfWork, chosen: UUID | None
) -> Outcome | None:
    """Attach a new report to the open incident that it matches, if any."""
    incident = find_incident_to_join(case, timeline, uow=uow, chosen=chosen)
    if incident is None:
        return None
    return attach(case, incident, Actor(By.RULE, uow.now), is_chosen=incident.incident_id == chosen)


def find_repeated_report(new: Case, uow: UnitOfWork) -> Outcome | None:
    """Return the resident's earlier report in the incident, if a new, unsaved report repeats it exactly."""
    is_own = new.reported_by is By.RESIDENT and uow.principal.window_reports is None
    if new.incident_id is None or not is_own or new.anonymous or new.documents:
        return None
    store, key = uow.store(JoinedReports), (new.incident_id, new.grid)
    known = store.get(key) or ()
    for case in (uow.store(CaseStore).get(each) for by, each in known if by == new.reporter_id):
        if case is not None and _SAID(case) == _SAID(new):
            return Outcome(case, (), ())
    store.put(key, ((new.reporter_id, new.case_id), *known))
    return None


def merge(case: Case, command: MergeCase, uow: UnitOfWork) -> Outcome:
    """并案: a dispatcher adds a report to an incident, from any place. Raises: MasterNotOpen, Invalid."""
    actor = authorize_actor(case, Step.MERGE, uow.principal, command.expected_version, now=uow.now)
    incidents = {each.incident_id: each for each in uow.store(OpenIncidents).all()}
    if command.master_id not in incidents:
        raise MasterNotOpen
    outcome = attach(case, incidents[command.master_id], actor)
    if must_stay_separate(case):
        raise Invalid("this report is private or has an unheard recording; handle it apart from the incident")
    return outcome
