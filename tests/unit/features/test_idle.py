"""An idle service leaves its database alone."""

import pytest

from chassis.features import AfterChanges, WhenDue
from tests.support.features import SERVICES, list_features

# The first runs only if a channel is configured; the second looks after a child process.
EXCUSED = {"mark_overdue_deliveries", "learn_categories"}


@pytest.mark.parametrize("service", SERVICES)
def test_every_timer_that_runs_more_than_once_a_minute_rests(service):
    timers = [timer for feature in list_features(service) for timer in feature.timers]
    frequent = [each for each in timers if isinstance(each, WhenDue) or each.seconds < 60]
    assert {
        each.name for each in frequent if not isinstance(each, AfterChanges) and each.wakes_at is None
    } <= EXCUSED
