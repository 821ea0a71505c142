"""The phases of a fault run: load without faults, faults, rolling restarts, a backlog, and completion."""

import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from ops.cell import PROCESSES
from ops.errors import OperatorError
from ops.parked.repository import ParkedMessages
from ops.runtime.draining import monitor_traffic
from ops.runtime.status import OK, is_healthy, list_components
from ops.waiting import wait_until
from tools.fault.deliveries import Deliveries
from tools.fault.display import ProgressLine
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.figures import NEVER
from tools.fault.history import FAULTS, InjectedFault, Log, read_received_messages
from tools.fault.inconsistencies import Inconsistencies, find_inconsistencies
from tools.fault.load.loops import REST, Loops, Pace
from tools.fault.pruning import prune_checked
from tools.fault.restarts import Restarts
from tools.fault.scale import Scale
from tools.fault.suspects import settle_suspects
from tools.fault.target import Target
from tools.fault.traffic import Traffic, compute_percentile

_HEALTHY_S, _DELIVERED_S, _BACKLOG_S, _DRAINED_S = 90.0, 60.0, 300.0, 180.0
_LOADED_S, _STUCK_S, _DRAIN_TRY_S, _CONSISTENT_S = 1800.0, 120.0, 5.0, 60.0
# Pairs of facts that a fault reports: the two numbers have to be equal.
_EXPECTED_AND_FOUND = (
    ("poison", "parked"),
    ("bystanders", "applied"),
    ("held", "again"),
    ("asked", "again"),
    ("flooded", "answered"),
    ("tried", "refused"),
)
# Orders are held back on purpose, so departments do not ask for them.
_FULL_SPEED = Pace(10_000.0, 1_000_000, reconciles=False)


@dataclass
class Results:
    """The measurements of all phases."""

    faults: list[InjectedFault] = field(default_factory=list)
    troubles: list[str] = field(default_factory=list)
    outbox_lag_p99_s: float = NEVER
    pruned: int = 0
    suspected: int = 0
    backlog: int = 0
    drained_s: float = NEVER
    restarts: int = 0
    longest_stop_s: float = 0.0
    executed_twice: int = -1
    delivered_again: dict[str, int] = field(default_factory=dict)
    inconsistencies: Inconsistencies | None = None


class Run:
    """Runs the phases of a fault run on one target."""

    def __init__(
        self,
        target: Target,
        loops: Loops,
        deliveries: Deliveries,
        *,
        scale: Scale,
        line: ProgressLine,
        folder: Path,
    ) -> None:
        self.target = target
        self._loops = loops
        self._deliveries = deliveries
        self._scale = scale
        self._line = line
        self._folder = folder
        self._log = Log(folder / FAULTS)
        self._traffic = Traffic(target.cell, target.servers)
        self.results = Results()

    def calm(self) -> None:
        """Run the load without faults, and measure how long messages wait in the outboxes."""
        self._line.phase("calm 平静")
        self._loops.set_pace(self._scale.calm)
        time.sleep(3.0)
        since = time.time()
        time.sleep(self._scale.calm_s)
        until = time.time()
        wait_until(lambda: self._traffic.unsent() == 0, seconds=10)
        lags = self._traffic.measure_lags(since, until)
        self.results.outbox_lag_p99_s = compute_percentile(lags, 0.99)
        took = f"p99 {self.results.outbox_lag_p99_s:.3f} s of {len(lags):,} messages"
        self._line.done("outbox lag 发件延迟", took)

    def prune(self) -> None:
        """Pause the load until no message is in flight, and prune the outboxes and inboxes."""
        self._loops.set_pace(REST)
        with self._loops.paused():
            time.sleep(2.0)
            self._drain()
            try:
                pruned = prune_checked(self.target.servers.databases.url)
            except OperatorError as error:
                self._report_problem(str(error))
                return
        self.results.pruned += pruned
        self._line.done("pruned 清理", f"{pruned:,} events")

    def storm(self, faults: list[Fault]) -> None:
        """Inject and heal one fault after the other."""
        self._line.phase("storm 风暴")
        self._loops.set_pace(self._scale.storm)
        for number, fault in enumerate(faults, start=1):
            self._line.activity(f"fault 故障 {number}/{len(faults)} {fault.name}")
            injected = self._inject_and_heal(fault)
            self.results.faults.append(injected)
            self._log.write(injected)
            self._line.fault_healed(number, len(faults), injected)
            time.sleep(self._scale.pause_s)
        servers = self.target.servers
        self.results.suspected += settle_suspects(
            ParkedMessages(databases=servers.databases, broker=servers.broker)
        )
        self._line.done("wrongly suspected 误判", f"{self.results.suspected} settled")

    def _inject_and_heal(self, fault: Fault) -> InjectedFault:
        injected_at = time.time()
        pids_before = self._read_pids()
        was_injected = False
        try:
            fault.inject(self.target)
            was_injected = True
            time.sleep(fault.lasts_s)
        except Exception as error:  # noqa: BLE001 - a failing fault is reported and must not end the run
            self._report_problem(f"{fault.name} could not be injected: {error!r}")
        healed_at = time.time()
        self._deliveries.count_from_now()
        facts, first_s = self._heal(fault)
        self._wait_until_healthy(fault.name)
        for name in find_unexpected_exits(pids_before, self._read_pids(), fault, facts):
            self._report_problem(f"{fault.name}: {name} has exited unexpectedly")
        return InjectedFault(
            name=fault.name,
            component=fault.component,
            injected_at=injected_at,
            healed_at=healed_at,
            first_delivery_s=first_s,
            was_injected=was_injected,
            facts=dict(facts),
        )

    def _heal(self, fault: Fault) -> tuple[Measurements, float]:
        """End a fault; return its measurements and the seconds until the first delivery."""
        facts: Measurements = {}
        try:
            facts = fault.heal(self.target)
        except Exception as error:  # noqa: BLE001 - as above
            self._report_problem(f"{fault.name} could not be healed: {error!r}")
        for words in describe_shortfalls(facts):
            self._report_problem(f"{fault.name}: {words}")
        first_s = self._deliveries.wait_for_first_s(within_s=_DELIVERED_S)
        if first_s is None:
            self._report_problem(f"{fault.name}: nothing was delivered within {_DELIVERED_S:.0f} s")
        return facts, NEVER if first_s is None else round(first_s, 3)

    def rolling(self) -> None:
        """Restart all services, the relay and the gateway by SIGTERM, several rounds under load."""
        self._line.phase("rolling restarts 滚动重启")
        self._loops.set_pace(self._scale.storm)
        restarts = Restarts(self.target, self._traffic)
        names = [name for _ in range(self._scale.rounds) for name in PROCESSES]
        for number, name in enumerate(names, start=1):
            self._line.activity(f"{number}/{len(names)} {name}")
            restarts.stop_and_start(name)
            self._wait_until_healthy(f"SIGTERM {name}")
            restarts.count_redeliveries(name)
        self.results.restarts, self.results.longest_stop_s = restarts.count, restarts.longest_stop_s
        self.results.executed_twice = restarts.count_executed_twice()
        self.results.delivered_again = {
            name: count for name, count in restarts.delivered_again.items() if count
        }
        again = ", ".join(f"{count} to {name}" for name, count in self.results.delivered_again.items())
        took = f"longest stop {restarts.longest_stop_s} s, delivered again: {again or 'nothing'}"
        self._line.done(f"{restarts.count} restarts", took)

    def top_up(self) -> None:
        """Continue the load until enough reports are accepted, less those that the backlog phase will add."""
        wanted = self._scale.accepted - self._scale.backlog // 3
        if len(self._loops.tally.accepted) < wanted:
            self._line.phase("load 负载")
            self._loops.set_pace(self._scale.storm)
            self._wait(lambda: len(self._loops.tally.accepted) >= wanted, _LOADED_S, "enough accepted")

    def backlog(self) -> None:
        """Let messages pile up while the relay is stopped, then measure how long sending them takes."""
        self._line.phase("backlog 积压")
        supervisor, loops = self.target.supervisor, self._loops
        supervisor.stop(["relay"])
        loops.set_pace(_FULL_SPEED)
        enough = self._scale.backlog
        self._wait(lambda: self._traffic.unsent() >= enough, _BACKLOG_S, f"{enough:,} unsent")
        loops.set_pace(REST)
        with loops.paused():
            time.sleep(2.0)
            self.results.backlog = self._traffic.unsent()
            last = self._traffic.last()
            self._line.activity(f"{self.results.backlog:,} unsent")
            began = time.monotonic()
            supervisor.launch(["relay"])
            self._wait(lambda: not self._traffic.count_unsent_up_to(last), _DRAINED_S, "the backlog is sent")
            sent_s = time.monotonic() - began
            self._drain()
            self.results.drained_s = round(time.monotonic() - began, 3)
        took = f"sent after {sent_s:.1f} s, all queues empty after {self.results.drained_s:.1f} s"
        self._line.done(f"{self.results.backlog:,} messages", took)

    def _drain(self) -> None:
        """Wait until no message is in flight, reconnecting before the broker drops a silent connection."""
        servers, until = self.target.servers, time.monotonic() + _DRAINED_S
        while True:
            try:
                with monitor_traffic(servers.databases, servers.broker) as traffic:
                    traffic.drain(within_s=_DRAIN_TRY_S)
            except OperatorError as error:
                if time.monotonic() > until:
                    self._report_problem(str(error))
                    return
            else:
                return

    def settle(self) -> None:
        """Stop reporting, and wait for the open loops as long as some still finish.

        Unfinished loops, refusals and unexpected answers are reported as problems.
        """
        self._line.phase("settling 收尾")
        self._loops.set_pace(REST)
        tally = self._loops.tally
        ended, since = 0, time.monotonic()
        while tally.alive > 0 and time.monotonic() - since < _STUCK_S:
            if len(tally.archived) > ended:
                ended, since = len(tally.archived), time.monotonic()
            time.sleep(0.1)
        if tally.alive > 0:
            self._report_problem(
                f"{tally.alive} loops are unfinished, and none has finished for {_STUCK_S:.0f} s."
            )
        self._line.done(f"{len(tally.accepted):,} accepted, {len(tally.archived):,} archived")
        for words, times in self._loops.refusals().items():
            self._report_problem(f"refused {times} times: {words}")
        for words, times in self._loops.unexpected_answers.items():
            self._report_problem(f"answered {times} times: {words}")

    def check_databases(self, departments: Iterable[str]) -> None:
        """Wait until every service has applied all events, and record what is left over."""
        self._line.phase("looking behind 查库")
        url, until = self.target.servers.databases.url, time.monotonic() + _CONSISTENT_S
        while True:
            received = {each.event_id for each in read_received_messages(self._folder)}
            found = find_inconsistencies(url, received=received, departments=departments)
            if not any(found) or time.monotonic() > until:
                break
            time.sleep(2.0)
        self.results.inconsistencies = found
        self._line.done("left over 遗留", ", ".join(f"{name} {n}" for name, n in found._asdict().items()))

    def _read_pids(self) -> dict[str, int]:
        known = self.target.supervisor.processes()
        return {name: known[name].pid for name in PROCESSES}

    def _wait_until_healthy(self, after: str) -> None:
        def healthy() -> bool:
            # Our own processes first: asking the servers takes much more CPU.
            cell = self.target.cell
            return all(is_healthy(cell, name) for name in PROCESSES) and all(
                each.state == OK for each in list_components(cell)
            )

        self._wait(healthy, _HEALTHY_S, f"every component is healthy after {after}")

    def _wait(self, condition: Callable[[], bool], seconds: float, about: str) -> None:
        if not wait_until(condition, seconds=seconds):
            self._report_problem(f"Not within {seconds:.0f} s: {about}.")

    def _report_problem(self, words: str) -> None:
        self.results.troubles.append(words[:300])
        self._line.trouble(words[:300])


def find_unexpected_exits(
    before: Mapping[str, int], after: Mapping[str, int], fault: Fault, facts: Measurements
) -> list[str]:
    """Return the processes whose pid has changed although the fault was not meant to end them.

    A fault may end its component, the process in its name, or the service that got a deadly poison message.
    """
    named_process = fault.name.rpartition(" ")[2]  # `intake` in `kill -9 intake`
    expected = {fault.component, named_process}
    if facts.get("allowed_exits"):
        expected.add(str(facts["service"]))
    return [name for name, pid in after.items() if pid != before[name] and name not in expected]


def describe_shortfalls(facts: Measurements) -> list[str]:
    """Describe each count of a fault that differs from the one it must equal: `of 4 tried 3 refused`."""
    return [
        f"of {facts[wanted]} {wanted} {facts.get(found, 0)} {found}"
        for wanted, found in _EXPECTED_AND_FOUND
        if wanted in facts and facts[wanted] != facts.get(found)
    ]
