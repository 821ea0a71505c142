"""Of those who ask a silent service one tries, and the others are told at once."""

from chassis.bus.circuit_breaker import OPEN_AFTER_S, CircuitBreaker, Permit


class Clock:
    """Stands still until it is moved."""

    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


def a_silent_one() -> CircuitBreaker:
    breaker = CircuitBreaker()
    breaker.end("intake", entered(breaker), answered=False)
    return breaker


def entered(breaker: CircuitBreaker, service: str = "intake") -> Permit:
    permit = breaker.begin(service)
    assert permit is not None
    return permit


def test_many_may_ask_a_service_that_answers() -> None:
    breaker = CircuitBreaker()
    assert not any(entered(breaker).is_trial for _ in range(3))


def test_one_at_a_time_tries_a_silent_service() -> None:
    breaker = a_silent_one()
    trial = entered(breaker)
    assert trial.is_trial
    assert breaker.begin("intake") is None
    breaker.end("intake", trial, answered=False)
    assert entered(breaker).is_trial


def test_another_service_is_asked_as_before() -> None:
    assert not entered(a_silent_one(), "dispatch").is_trial


def test_a_trial_that_is_answered_opens_the_door() -> None:
    breaker = a_silent_one()
    breaker.end("intake", entered(breaker), answered=True)
    assert not any(entered(breaker).is_trial for _ in range(3))


def test_an_answer_that_came_too_late_opens_every_door() -> None:
    breaker = a_silent_one()
    breaker.record_late_answer()
    assert not entered(breaker).is_trial


def test_one_slow_call_among_others_that_are_answered_closes_no_door() -> None:
    breaker = CircuitBreaker()
    slow, quick = entered(breaker), entered(breaker)
    breaker.end("intake", quick, answered=True)
    breaker.end("intake", slow, answered=False)
    assert not entered(breaker).is_trial


def test_an_answer_long_before_a_call_was_given_up_opens_no_door() -> None:
    """Calls that were under way when a service fell silent: the last answers came after they had begun."""
    clock = Clock()
    breaker = CircuitBreaker(clock)
    last, vain = entered(breaker), entered(breaker)
    breaker.end("intake", last, answered=True)
    clock.now += OPEN_AFTER_S + 0.1
    breaker.end("intake", vain, answered=False)
    assert entered(breaker).is_trial
