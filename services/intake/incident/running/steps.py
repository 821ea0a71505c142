"""The steps of an incident that both people and timers take."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data import direct
from chassis.data.store import Change, Store
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.incident_events import IncidentNews
from contracts.intake.views.incidents import IncidentLogKind, IncidentState, IncidentUpdate
from services.intake.case.handlers.loop import load_report_context
from services.intake.case.steps import reporting
from services.intake.case.store.saving import save
from services.intake.incident.incident import Incident
from services.intake.incident.repository import IncidentStore, list_current_incidents, save_with_log_entry
from services.intake.incident.running.notifications import announce, notify_staff

_CALLED_OFF = (
    "此事件已撤销，已有的上报将分别办理。 This incident was called off. Its reports are handled one by one."
)


class CurrentIncidents(Store[str, tuple[UUID, ...]]):
    """All incidents that have not ended.

    Loading them takes a lock, so that two dispatchers cannot open the same incident at once.
    """

    _KEY = "current"

    def load_many(self, keys: list[str]) -> dict[str, tuple[UUID, ...]]:
        """Wait for other writers, then read the ids."""
        direct.execute(self.connection, "SELECT pg_advisory_xact_lock(hashtext('incidents'))", {})
        return dict.fromkeys(
            keys, tuple(each.incident_id for each in list_current_incidents(self.connection))
        )

    def save_many(self, changes: list[Change[str, tuple[UUID, ...]]]) -> None:
        """Write nothing: `IncidentStore` saves the incidents."""

    def all(self) -> list[Incident]:
        """Return the incidents, with the changes of this unit of work."""
        ids = self.get(self._KEY) or ()
        store = self._uow.store(IncidentStore)
        store.prefetch(ids)
        return [each for each in map(store.get, ids) if each is not None and each.ended_at is None]

    def add(self, incident: Incident) -> None:
        """Include a new incident."""
        self.put(self._KEY, (*(self.get(self._KEY) or ()), incident.incident_id))


def open_with_main_case(incident: Incident, uow: UnitOfWork) -> Incident:
    """Save the incident's main case, whose order goes to the lead, and return the incident as open."""
    context = load_report_context(uow, incident.grids[0], incident.category)
    save(
        reporting.create_for_incident(
            incident.incident_id, incident.title, context, lead=incident.lead, now=uow.now
        ),
        uow,
    )
    return replace(incident, state=IncidentState.OPEN, number=context.number, opened_at=uow.now)


def end(incident: Incident, result: IncidentUpdate, uow: UnitOfWork, *, role: str) -> Incident:
    """End an incident with the result for its households, and notify everybody."""
    ended = replace(incident, state=IncidentState.ENDED, ended_at=uow.now, latest=result)
    ended = save_with_log_entry(ended, IncidentLogKind.ENDED, uow, role=role, text=result.text)
    notify_staff(ended, IncidentNews.ENDED, uow)
    announce(ended, uow)
    return ended


def dismiss(incident: Incident, uow: UnitOfWork, *, role: str, reason: str = "") -> Incident:
    """Dismiss an incident, and notify everybody if it was announced. The reason is only logged."""
    latest = IncidentUpdate(at=uow.now, text=_CALLED_OFF) if incident.is_public else None
    dismissed = replace(incident, state=IncidentState.DISMISSED, ended_at=uow.now, latest=latest)
    dismissed = save_with_log_entry(dismissed, IncidentLogKind.DISMISSED, uow, role=role, text=reason)
    if dismissed.is_public:
        notify_staff(dismissed, IncidentNews.DISMISSED, uow)
        announce(dismissed, uow)
    return dismissed
