"""Builds the operations page from the processes' health, the gateway's checks and Prometheus's alerts."""

import re
import shutil
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial

from msgspec.structs import replace

from gateway.operations import parts
from gateway.operations.answers import Affected, Operations, Problem, Urgency, Watched
from gateway.operations.failing_services import FailingServices
from gateway.operations.notices import PROMETHEUS_DOWN, Key
from gateway.operations.probes import BROKER, Probe, parse_targets, probe_all
from gateway.operations.prometheus import Alert, Report, fetch_report
from gateway.operations.public_address import FAILURE, PublicAddress
from gateway.operations.rules import CHECKS, Rule, read_rules
from gateway.operations.samples import Sample
from gateway.operations.software import REPLIES, DepartmentSoftware, store_connected
from gateway.operations.upkeep import Upkeep
from gateway.operations.words import ALERTS, FIGURES, list_part_names
from gateway.settings import GatewaySettings

OFF = ("off", "no", "false", "0")
# An urgent alert is announced before its time: what has lasted so long seldom ends by itself.
_EARLY = timedelta(seconds=5)
_UNREAD = "DepartmentReadsNothing"
# A trial copy makes no backups, and no department connects to it.
_NOT_IN_A_TRIAL = ("NoOffsiteBackup", "BackupFailing", _UNREAD, "DepartmentDoesNotTakeItsOrders")
_ORDER = list(Urgency)
# The labels that say what an alert is about; the first that it has counts.
_ABOUT = ("queue", "channel", "database", "service", "process")
# department.CGJ, department.CGJ.dead, dispatch.replies.CGJ; rpc-intake, rpc-intake.commands; intake.inbox.0
_QUEUE = re.compile(
    r"(?:department|dispatch\.replies)\.([A-Z]+)(?:\.dead)?|rpc-(\w+)(?:\.commands)?|(\w+)\.inbox\.\d+"
)


class Observer:
    """Finds the problems of a cell. `processes` names those that should run; a stopped cell has none."""

    def __init__(
        self,
        processes: Sequence[str],
        *,
        probe: Callable[[], Sequence[Probe]],
        ask_prometheus: Callable[[], Report | None],
        rules: Iterable[Rule],
        free_bytes: Callable[[], int],
        upkeep: Upkeep,
        public: PublicAddress,
        software: DepartmentSoftware,
        further: Callable[[], Sequence[Sample]] = tuple,
    ) -> None:
        self._processes = processes
        self._probe = probe
        self._ask_prometheus = ask_prometheus
        self._rules = tuple(rules)
        self._free_bytes = free_bytes
        self.upkeep = upkeep
        self.public = public
        self.failing = FailingServices()
        self.software = software
        self._further = further
        # When each alert's condition began to hold, including alerts that are still pending.
        self.holding: dict[Key, datetime] = {}
        self._unread: dict[str, datetime] = {}
        self._begun_at: datetime | None = None

    def look(self, now: Callable[[], datetime], *, at_once: bool = False) -> Operations:
        """Return the state of the cell.

        With `at_once`, urgent problems are reported even if they have just begun, as a one-off command needs.
        """
        probes = list(self._probe())
        report = self._ask_prometheus() if self._processes else None
        at = now()
        self._begun_at = self._begun_at or at
        scraped = report.samples if report else []
        broker = parts.describe_broker(probes, scraped, at)
        probes += [broker] if BROKER in self._processes else []
        self.failing.note(probes)
        queues = parts.Queues(scraped)
        departments = self.software.note(queues.departments(), scraped)
        self._unread = {
            each.code: self._unread.get(each.code, at) for each in departments if not each.consumers
        }
        awaited = self.software.list_awaited(departments, broker_since=broker.since, now=at)
        samples = self._measure(probes, report, at)
        samples += parts.build_unread_samples(each for each in departments if each.code not in awaited)
        evaluated = report.alerts if report else {}
        alerts = {
            rule: self._check(rule, samples, at) if rule.metric else evaluated[rule.name]
            for rule in self._rules
            if rule.metric or rule.name in evaluated
        }
        self.holding = {
            (rule.name, _find_code(each.labels)): each.active_at for rule in alerts for each in alerts[rule]
        }
        notice = timedelta() if at_once else _EARLY
        problems = [found for rule in alerts if (found := _describe(rule, alerts[rule], at, notice=notice))]
        return Operations(
            at=at,
            watched_since=self._begun_at,
            problems=tuple(sorted(problems, key=lambda each: _ORDER.index(each.urgency))),
            alerts=_list_watched(alerts, problems),
            processes=parts.describe_processes(probes),
            departments=parts.track_unread_queues(departments, self._unread),
            services=parts.describe_services(scraped, queues),
            disks=parts.describe_disks(samples),
            certificate_until=self.public.certificate_until,
            backed_up_at=self.upkeep.backed_up_at,
            backup_checked_at=self.upkeep.backup_checked_at,
            names=list_part_names(self._processes),
        )

    def _measure(self, probes: Sequence[Probe], report: Report | None, at: datetime) -> list[Sample]:
        """Return the values that the checks compare with their limits."""
        samples = parts.build_own_samples(probes, report.samples if report else (), self._free_bytes)
        # The proxy is not to blame while the gateway behind it is down.
        is_served = all(each.health.get("http") for each in probes if each.process == "gateway")
        samples += [each for each in self.public.samples(at) if is_served or each.name != FAILURE]
        if self._processes:
            samples.append(Sample("prometheus_up", {}, report is not None))
        if report:
            scraped = {each.labels.get("process") for each in report.samples if each.name == parts.UP}
            unscraped = set(self._processes) - scraped
            # A rule without a metric is one that Prometheus should evaluate.
            unevaluated = [each for each in self._rules if not each.metric and each.name not in report.alerts]
            samples.append(Sample("prometheus_gaps", {}, len(unevaluated) + len(unscraped)))
        return [*samples, *self.upkeep.look(at), *self._further()]

    def _check(self, rule: Rule, samples: Iterable[Sample], at: datetime) -> list[Alert]:
        """Return an alert for each sample that is beyond the limit of a check."""
        # A queue counts as unread since its consumer left, not since its first order arrived.
        began = self._unread if rule.name == _UNREAD else {}
        return [
            Alert(each.labels, self.holding.get((rule.name, code), began.get(code, at)), each.value)
            for each in samples
            if each.name == rule.metric and rule.is_crossed_by(each.value)
            for code in [_find_code(each.labels)]
        ]


def _describe(rule: Rule, alerts: Sequence[Alert], at: datetime, *, notice: timedelta) -> Problem | None:
    """Return the problem that a rule's alerts amount to, or None.

    It lists the subjects whose alerts have lasted long enough to fire. If there are none, an urgent rule
    gives an early warning about those whose alerts have lasted for `notice`.
    """
    fires = [each for each in alerts if at - each.active_at >= rule.after]
    early = [each for each in alerts if rule.urgent and at - each.active_at >= notice]
    # Several queues may belong to one department or service.
    by_code = defaultdict(list)
    for each in fires or early:
        by_code[_find_code(each.labels)].append(each)
    if not by_code:
        return None
    words = ALERTS[rule.name]
    firing_urgency = Urgency.URGENT if rule.urgent else Urgency.OPEN
    affected = (
        Affected(
            code=code,
            since=min(each.active_at for each in found),
            figure=FIGURES[words.figure](sum(each.value for each in found)),
        )
        for code, found in by_code.items()
    )
    return Problem(
        alert=rule.name,
        urgency=firing_urgency if fires else Urgency.EARLY,
        title=words.title,
        advice=words.advice,
        page=rule.page,
        affected=tuple(sorted(affected, key=lambda each: (each.since, each.code))),
    )


def _list_watched(rules: Iterable[Rule], problems: Sequence[Problem]) -> tuple[Watched, ...]:
    """Return each alert that is watched, and whether it fires. An early warning does not count as firing."""
    fires = {each.alert for each in problems if each.urgency is not Urgency.EARLY}
    return tuple(
        Watched(
            alert=each.name,
            subject=ALERTS[each.name].subject,
            title=ALERTS[each.name].title,
            page=each.page,
            fires=each.name in fires,
        )
        for each in rules
    )


def _find_code(labels: Mapping[str, str]) -> str:
    """Return the department, process or channel that an alert is about; empty for the whole cell."""
    about = next((labels[name] for name in _ABOUT if name in labels), "")
    # A queue stands for the department or service in its name: `department.CGJ.dead` gives CGJ.
    queue = _QUEUE.fullmatch(about)
    return about if queue is None else next(filter(None, queue.groups()))


def list_rules(settings: GatewaySettings) -> list[Rule]:
    """Return the alerts of a cell. A check replaces Prometheus's rule of the same name."""
    rules = read_rules() | read_rules(CHECKS)
    if settings.mode != "production" or settings.prometheus.lower() in OFF:
        rules[PROMETHEUS_DOWN] = replace(rules[PROMETHEUS_DOWN], urgent=False, after=timedelta())
    return [each for each in rules.values() if not (settings.trial and each.name in _NOT_IN_A_TRIAL)]


def create_observer(settings: GatewaySettings, further: Callable[[], Sequence[Sample]] = tuple) -> Observer:
    """Create the observer of the configured processes; `further` supplies additional samples."""
    is_tried = not settings.trial and settings.public_check.lower() not in OFF
    targets = parse_targets(settings.observed)
    url = settings.prometheus_url or settings.own_prometheus
    return Observer(
        [each.process for each in targets],
        probe=partial(probe_all, [each for each in targets if each.process != BROKER]),
        ask_prometheus=partial(fetch_report, url, (*parts.METRICS, REPLIES)),
        rules=list_rules(settings),
        upkeep=Upkeep(
            settings.backup_record,
            expected=settings.mode == "production"
            and bool(settings.backup_record or not settings.external_backup),
            broker_certificate=settings.broker_certificate,
            hangs=settings.hangs_folder,
        ),
        public=PublicAddress(settings.public_url if is_tried else ""),
        free_bytes=lambda: shutil.disk_usage(settings.media_dir).free,
        further=further,
        software=DepartmentSoftware(partial(store_connected, settings.database_url)),
    )
