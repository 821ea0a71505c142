"""Query handlers for the bulletin, a unit's own row and the state of the assessment."""

from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.bulletin import GetAssessment, GetBulletin, GetOwnResults
from contracts.intake.views.bulletin import (
    OFFERED_WEIGHTS,
    REST,
    Assessment,
    Bulletin,
    ChangedResults,
    ComparedPeriod,
    OwnResults,
    Results,
    Units,
)
from contracts.procedures import GUIDANCE_CENTRE
from services.intake.bulletin.case_numbers import drop_private
from services.intake.bulletin.hot_issues import read_hot_issues
from services.intake.bulletin.periods import count_months, find_compared
from services.intake.bulletin.reading import Reading
from services.intake.bulletin.repository import FrozenMonth, FrozenMonths, list_frozen_months, load_weights
from services.intake.bulletin.scores import compute_results, list_rows
from services.intake.bulletin.units import read_overdue, read_units
from services.intake.bulletin.volumes import read_groups, read_inflow
from services.intake.figures.groups import get_own_unit
from services.intake.figures.queries import MINIMUM_VOLUME
from services.intake.figures.reads import Period, parse_period
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.figures.ways import compare_ways
from services.intake.reference.repository import find_district_code
from services.visibility import get_visibility


def get_bulletin(database: Database, principal: Principal, query: GetBulletin) -> Bulletin:
    """Return a period's bulletin. Raises: Forbidden, Invalid.

    For a frozen month, that is the stored bulletin, with a list of the results that have changed since.
    """
    if not get_visibility(principal).district:
        raise Forbidden
    period = parse_period(query.since, query.until)
    with database.snapshot() as connection:
        reading = Reading.begin(connection, period, query.place_names)
        month = _find_month(reading)
        if month is None or not month.is_frozen:
            return replace(_read_bulletin(reading), freezes=month.steps if month else ())
        stored = drop_private(connection, month.bulletin)
        return replace(stored, freezes=month.steps, changes=_list_changes(reading, stored))


def get_own_results(database: Database, principal: Principal, query: GetOwnResults) -> OwnResults:
    """Return the results of the caller's own unit, as the bulletin has them. Raises: Forbidden, Invalid."""
    if (code := get_own_unit(principal)) is None:
        raise Forbidden
    period = parse_period(query.since, query.until)
    with database.snapshot() as connection:
        reading = Reading.begin(connection, period, query.place_names)
        month = _find_month(reading)
        stored = month.bulletin if month and month.is_frozen else None
        weights = stored.weights if stored else load_weights(connection)
        rows = list_rows(stored.units if stored else _read_current_units(reading))
    own = next((each for each in rows if each.code == code), None)
    peers = [each for each in rows if own is not None and each.group is own.group]
    return OwnResults(
        since=period.since,
        until=period.until,
        at=stored.at if stored else reading.now,
        frozen_at=stored.frozen_at if stored else None,
        weights=weights,
        minimum_volume=stored.minimum_volume if stored else MINIMUM_VOLUME,
        row=own,
        ranked=sum(each.rank is not None for each in peers),
    )


def get_assessment(database: Database, principal: Principal, _query: GetAssessment) -> Assessment:
    """Return the weights and the frozen months. Raises: Forbidden."""
    if not get_visibility(principal).district:
        raise Forbidden
    with database.reading() as connection:
        weights = load_weights(connection)
        months = list_frozen_months(connection)
    return Assessment(weights=weights, offered=OFFERED_WEIGHTS, frozen_months=months)


def _find_month(reading: Reading) -> FrozenMonth | None:
    """Return the record of the period's freezing, if it is one calendar month that is or was frozen."""
    since = reading.period.since
    is_month = count_months(reading.period) == 1
    return FrozenMonths.find(reading.connection, [since]).get(since) if is_month else None


def _read_bulletin(reading: Reading) -> Bulletin:
    connection, period = reading.connection, reading.period
    before, last_year = (
        ComparedPeriod(**each._asdict(), results=_read_district(reading, each))
        for each in find_compared(period, today=to_local_day(reading.now))
    )
    results = _read_district(reading)
    weights = load_weights(connection)
    unit_counters = reading.load_counters(Scope.UNIT)
    groups = read_groups(reading, Period(before.since, before.until))
    return Bulletin(
        **period._asdict(),
        at=reading.now,
        district=reading.get_name(find_district_code(connection)),
        centre=reading.names.get(GUIDANCE_CENTRE, ""),
        results=results,
        before=before,
        last_year=last_year,
        **read_inflow(reading, unit_counters.get(REST, {}))._asdict(),
        categories=groups[Scope.CATEGORY],
        communities=groups[Scope.COMMUNITY],
        **read_hot_issues(reading)._asdict(),
        weights=weights,
        minimum_volume=MINIMUM_VOLUME,
        units=read_units(reading, unit_counters, results, weights),
        overdue=read_overdue(reading),
        ways=compare_ways(connection, period, reading.places, now=reading.now),
    )


def _read_district(reading: Reading, period: Period | None = None) -> Results:
    return compute_results(reading.load_counters(Scope.DISTRICT, period).get(WHOLE_DISTRICT, {}))


def _read_current_units(reading: Reading) -> Units:
    weights = load_weights(reading.connection)
    return read_units(reading, reading.load_counters(Scope.UNIT), _read_district(reading), weights)


def _list_changes(reading: Reading, stored: Bulletin) -> tuple[ChangedResults, ...]:
    """Return the stored and the present results of the district and each unit, where they differ."""
    frozen = list_rows(stored.units)
    current = list_rows(_read_current_units(reading))
    empty = compute_results({})
    was = {WHOLE_DISTRICT: stored.results} | {each.code: each.results for each in frozen}
    now = {WHOLE_DISTRICT: _read_district(reading)} | {each.code: each.results for each in current}
    names = {WHOLE_DISTRICT: stored.district} | {each.code: each.name for each in (*current, *frozen)}
    compared = (
        ChangedResults(code=code, name=names[code], was=was.get(code, empty), now=now.get(code, empty))
        for code in was | now
    )
    return tuple(each for each in compared if each.was != each.now)


QUERIES = (
    answer(GetBulletin, get_bulletin),
    answer(GetOwnResults, get_own_results),
    answer(GetAssessment, get_assessment),
)
