from concurrent.futures import ThreadPoolExecutor

import pytest
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.fail_fast import SILENT_AFTER_S, DatabaseBreaker

TRIAL_S = 4.0


class Machine:
    def __init__(self) -> None:
        self.now = 100.0
        self.breaker = DatabaseBreaker(TRIAL_S, clock=lambda: self.now)


@pytest.fixture
def machine() -> Machine:
    made = Machine()
    made.breaker.record_answer()
    return made


def test_one_caller_at_a_time_tries_a_silent_database(machine: Machine) -> None:
    machine.now += SILENT_AFTER_S + 1
    machine.breaker.record_timeout()
    # The pool asks, and a new connection again.
    machine.breaker.admit()
    machine.breaker.admit()
    with ThreadPoolExecutor(1) as another, pytest.raises(sa.exc.TimeoutError):
        another.submit(machine.breaker.admit).result()
    machine.now += TRIAL_S
    with ThreadPoolExecutor(1) as another:
        another.submit(machine.breaker.admit).result()


def test_an_answer_lets_everybody_in_again(machine: Machine) -> None:
    machine.now += SILENT_AFTER_S + 1
    machine.breaker.record_timeout()
    machine.breaker.admit()
    machine.breaker.record_answer()
    with ThreadPoolExecutor(1) as another:
        another.submit(machine.breaker.admit).result()


def test_a_slow_statement_among_answers_keeps_nobody_out(machine: Machine) -> None:
    machine.now += SILENT_AFTER_S - 1
    machine.breaker.record_timeout()
    machine.breaker.admit()
    with ThreadPoolExecutor(1) as another:
        another.submit(machine.breaker.admit).result()


def test_a_discarded_pool_leaves_its_knowledge_to_the_next() -> None:
    database = Database("postgresql://nobody@localhost/nothing", fail_fast=True)
    breaker = database.engine.pool.breaker
    database.close()
    assert database.engine.pool.breaker is breaker
