"""What deaths, moves and changes of staff do to cases."""

from chassis.features import NO_DEADLINE, AfterChanges, Every, Feature, NoOpenMatters, WhenDue, kept
from services.intake.case.hooks import BEFORE_SAVE, EXTEND_VIEW
from services.intake.changes import absent_persons, alarms, disclosure, doors, offices, persons, places, staff

CHANGES = Feature(
    queries=doors.QUERIES,
    events=(*alarms.EVENTS, *persons.EVENTS, *staff.EVENTS),
    timers=(
        WhenDue("move_cases", places.move_all, wakes_at=NO_DEADLINE),
        AfterChanges("follow_buildings", places.follow_buildings, seconds=5.0, eager=True),
        AfterChanges("follow_offices", offices.follow_offices, seconds=5.0, eager=True),
        Every("note_missed_absences", persons.note_missed_absences, seconds=60.0, first_only=True),
    ),
    tables=(
        kept("absent_person", why="only an id, and why no case may wait for it or be opened in its name"),
    ),
    hooks=(BEFORE_SAVE.attach(absent_persons.admit_persons), EXTEND_VIEW.attach(disclosure.add_absences)),
    matters=NoOpenMatters("It mirrors who has died or left; cases and procedures declare what follows."),
)
