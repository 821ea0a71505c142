"""The timer that dispatches clear reports, and switches itself off after too many mistakes."""

from datetime import datetime, timedelta
from uuid import UUID

import msgspec
import structlog
from sqlalchemy import Connection

from chassis.context import Context
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.intake.views.automatic import AutomaticSetting
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.case import Case
from services.intake.case.steps.classification import classify_automatically
from services.intake.case.store.repository import CaseStore, StoredTimelines, Timeline
from services.intake.case.store.saving import save
from services.intake.incident.joining.attaching import find_incident_to_join
from services.intake.note.repository import load_notes
from services.intake.reference.repository import DepartmentStore, find_category
from services.intake.suggestion.suggesting import Suggester, get_suggester
from services.intake.triage.automatic import repository, rules
from services.intake.triage.automatic.repository import Settings
from services.intake.triage.duplicates import find_duplicates

log = structlog.get_logger()
_BATCH_SIZE = 20
# Older reports stay at the desk, so that a run never reads all open cases.
_NEW = timedelta(hours=1)


def dispatch_all(database: Database) -> None:
    """Judge each new report once, in batches. While the switch is off, this reads one row."""
    with database.reading() as connection:
        latest = repository.list_latest_settings(connection, limit=1)
        if not (
            latest and latest[0].enabled and _list_new_reports(connection, latest[0], cell_now(connection))
        ):
            return
    while _judge_batch(database) == _BATCH_SIZE:
        pass


def _list_new_reports(connection: Connection, setting: AutomaticSetting, now: datetime) -> list[UUID]:
    return repository.list_undecided(connection, since=max(setting.saved_at, now - _NEW), limit=_BATCH_SIZE)


def _judge_batch(database: Database) -> int:
    """Dispatch or skip the next batch of new reports, and return how many there were."""
    with database.writing(Context.for_system()) as uow:
        setting = uow.store(Settings).lock_latest()
        if setting is None or not setting.enabled:
            return 0
        if _has_precision_dropped(uow.connection, setting):
            _switch_off(uow, setting)
            return 0
        suggester = get_suggester(database)
        suggester.refresh(uow.connection, to_local_day(uow.now))
        cases = uow.store(CaseStore).lock_unlocked(_list_new_reports(uow.connection, setting, uow.now))
        uow.store(StoredTimelines).prefetch(case.case_id for case in cases)
        for case in cases:
            if outcome := _decide(case, uow, suggester=suggester, percent=setting.precision_percent):
                save(outcome, uow)
                repository.record(uow.connection, outcome.case, lead=outcome.case.work.lead, at=uow.now)
            else:
                repository.record(uow.connection, case, lead=None, at=uow.now)
        return len(cases)


def _decide(case: Case, uow: UnitOfWork, *, suggester: Suggester, percent: int) -> Outcome | None:
    """Return the step that dispatches a report, or None if a dispatcher has to handle it."""
    timeline = uow.store(Timeline).timeline_of(case)
    if rules.needs_dispatcher(case, timeline) or find_incident_to_join(case, timeline, uow=uow):
        return None
    if load_notes(uow.connection, case.case_id):
        return None
    lead = suggester.find_sure_department(case.report.typed_text, precision_percent=percent)
    if lead is None or suggester.suspects_wrongdoing(case.report.typed_text):
        return None
    # The suggester's reference data can be some seconds old.
    department = uow.store(DepartmentStore).get(lead)
    category = find_category(uow, suggester.find_fitting_category(case.report.typed_text, lead=lead))
    if (
        category is None
        or category.is_unassigned
        or department is None
        or department.removed
        or department.remit
    ):
        return None
    has_changed = category.traits.meaning != suggester.get_meaning(category.code)
    if has_changed or find_duplicates(uow.connection, [case], now=uow.now)[case.case_id]:
        return None
    return classify_automatically(case, category, lead=lead, now=uow.now)


def _has_precision_dropped(connection: Connection, setting: AutomaticSetting) -> bool:
    recent = repository.list_dispatched(connection, limit=rules.LONG_WINDOW)
    mistakes = [each.misdirected for each in recent if each.at >= setting.saved_at]
    return rules.has_precision_dropped(mistakes, precision_percent=setting.precision_percent)


def _switch_off(uow: UnitOfWork, setting: AutomaticSetting) -> None:
    off = msgspec.structs.replace(
        setting, version=setting.version + 1, enabled=False, saved_at=uow.now, saved_by=None
    )
    uow.store(Settings).put(off.version, off)
    log.warning("automatic_dispatch.fell_back", precision_percent=setting.precision_percent)
