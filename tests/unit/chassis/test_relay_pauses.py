"""How long the relay waits for more rows."""

from chassis.relay import compute_pause_s


def settled_pause(rows_per_s):
    pause = compute_pause_s(1)
    for _ in range(20):
        pause = compute_pause_s(round(rows_per_s * pause))
    return pause


def test_the_events_of_one_step_do_not_delay_those_of_the_next():
    assert compute_pause_s(4) == compute_pause_s(1) == 0.04


def test_twenty_cases_a_second_fill_the_messages_and_five_do_not_wait_for_that():
    events_of_a_case = 7
    assert (settled_pause(20 * events_of_a_case), settled_pause(5 * events_of_a_case)) == (0.2, 0.04)
