"""When each part of a new demo's community life happens."""

from collections.abc import Callable
from datetime import datetime
from functools import partial

from chassis.local_time import to_local_day
from demo.actors import Actors
from demo.life import (
    burst_main,
    canvass,
    care,
    decisions,
    disputes,
    doors,
    household,
    incident,
    old_system,
    organisation,
    proceedings,
    service,
    setup,
    streets,
    votes,
)
from demo.life.election import BY_ELECTION, WHOLE_COMMITTEE
from demo.life.setting import Days
from demo.plans.moments import get_last_moment
from demo.users import Users

Part = Callable[[Actors, Days], None]

_BUDGETS_DAY = -33
# Day, hour and parts. A vote is announced ten days ahead, the roll of an election twenty, and a result is
# posted for fifteen.
_SCHEDULE: tuple[tuple[int, float, tuple[Part, ...]], ...] = (
    (-43, 9.9, (WHOLE_COMMITTEE.call, BY_ELECTION.call)),
    (
        _BUDGETS_DAY,
        9.4,
        (
            WHOLE_COMMITTEE.announce,
            BY_ELECTION.announce,
            organisation.begin,
            care.form_team,
            votes.announce_finished,
        ),
    ),
    (
        -21,
        15.2,
        (
            WHOLE_COMMITTEE.count_boxes,
            BY_ELECTION.count_boxes,
            votes.collect_finished,
            votes.announce_running,
            decisions.begin,
            care.plan_visits,
            proceedings.begin,
        ),
    ),
    (
        -19,
        10.3,
        (
            votes.count_finished,
            decisions.record_small_hearing,
            organisation.carry_on,
            care.help_out,
            household.begin,
            proceedings.conclude,
        ),
    ),
    (
        -8,
        9.9,
        (
            doors.report_ignored,
            incident.begin,
            proceedings.follow_up,
            proceedings.complain,
            streets.report_first,
        ),
    ),
    (-8, 11.8, (incident.finish, proceedings.sign_complaint, streets.sign_first)),
    (
        -2,
        10.7,
        (
            WHOLE_COMMITTEE.take_office,
            BY_ELECTION.take_office,
            votes.certify_finished,
            votes.hand_out_running,
            canvass.start_gas_check,
            proceedings.answer_complaint,
            streets.carry_on,
        ),
    ),
    (-1, 16.6, (care.make_round, disputes.record, streets.hand_in)),
)
# These start clocks of a few hours, which would have run out since yesterday.
_JUST_NOW = (burst_main.begin, doors.report_new, household.ask_for_more, service.take_applications)
# These need no date in the past, so nobody waits for them. None may cause an order: the departments would
# take it for a visitor's, and answer it.
TODAY: dict[str, Part] = {
    "offices": service.open_offices,
    "water cut": service.announce_water_cut,
    "gas check": canvass.finish_gas_check,
    "shops": canvass.start,
    "consultation": decisions.consult,
    "chores": organisation.assign_chores,
    "reports": organisation.post_report,
    "watch": care.start_watch,
    "help": care.ask_for_help,
    "clinic": service.announce_clinic,
    "phones": service.change_phones,
    "new committee": WHOLE_COMMITTEE.begin_work,
    "new member": BY_ELECTION.begin_work,
    "other offices": service.open_other_offices,
    "setup": setup.tick_steps,
    "old system": old_system.import_cases,
}


def plan_life(now: datetime, users: Users) -> dict[datetime, list[Callable[[], None]]]:
    """Return the work for each time of the cell clock; its parts are idempotent and may run side by side."""
    actors, days = Actors(users), Days(now)
    schedule = {days.moment(day, hour): parts for day, hour, parts in _SCHEDULE}
    schedule[get_last_moment(now)] = _JUST_NOW
    return {at: [partial(part, actors, days) for part in parts] for at, parts in schedule.items()}


def grant_this_year(now: datetime, users: Users) -> None:
    """Grant this year's budgets if the first ones were granted last year. It is idempotent."""
    if to_local_day(Days(now).moment(_BUDGETS_DAY, 0)).year < to_local_day(now).year:
        organisation.begin_year(Actors(users))
