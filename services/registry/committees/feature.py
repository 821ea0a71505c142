"""Residents' committees, their supervisors and handovers."""

from functools import partial

from chassis.features import Every, Feature, kept
from services.registry.committees import (
    appraisals,
    departures,
    endings,
    handover,
    housemates,
    queries,
    succession,
    supervisors,
)
from services.registry.committees.matters import MATTERS
from services.registry.committees.todos import TODOS
from services.registry.deleted_persons import NOBODY
from services.registry.hooks import APPLY_PERSON_CHANGES, CHECK_ACCOUNT_CHANGE, END_ROLES, TRANSFER_BUILDINGS

COMMITTEES = Feature(
    commands=(*endings.COMMANDS, *handover.COMMANDS, *supervisors.COMMANDS),
    queries=(*queries.QUERIES, *housemates.QUERIES),
    events=(*succession.EVENTS, *handover.EVENTS, *appraisals.EVENTS),
    timers=(Every("remind_committees", handover.remind, seconds=60.0),),
    tables=(kept("committee", "handover_entry"),),
    matters=MATTERS,
    todos=TODOS,
    hooks=(
        CHECK_ACCOUNT_CHANGE.attach(endings.refuse_loss_of_seat),
        END_ROLES.attach(partial(succession.remove_person, name=NOBODY)),
        APPLY_PERSON_CHANGES.attach(departures.apply_person_changes),
        TRANSFER_BUILDINGS.attach(departures.report_transferred),
    ),
)
