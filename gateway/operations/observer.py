"""Builds the operations page from the metrics and health checks of the processes."""

import re
import shutil
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from urllib.parse import unquote, urlsplit

from chassis.bus.nodes import split_node_urls
from gateway.operations import parts
from gateway.operations.answers import Affected, Operations, Problem, Urgency, Watched
from gateway.operations.failing_services import FailingServices
from gateway.operations.history import NOTHING, ConditionStarts, CounterHistory
from gateway.operations.public_address import PublicAddress
from gateway.operations.rules import Rule, Share, Values, list_metrics, read_rules
from gateway.operations.samples import Sample
from gateway.operations.scraping import BROKER, Scrape, parse_targets, scrape_all
from gateway.operations.software import REPLIES, DepartmentSoftware, store_connected
from gateway.operations.upkeep import Upkeep
from gateway.operations.words import ALERTS, FIGURES, list_part_names
from gateway.settings import GatewaySettings

OWN_RULES = Path(__file__).with_name("checks.yml")
OFF = ("off", "no", "false", "0")
_SHOWN = frozenset(
    {
        "qiaotou_outbox_unsent_messages",
        "qiaotou_outbox_oldest_seconds",
        "qiaotou_inbox_waiting_events",
        "qiaotou_inbox_parked_messages",
    }
)
# An urgent alert is announced before its time: what has lasted so long seldom ends by itself.
_EARLY = timedelta(seconds=5)
_UNREAD = "DepartmentReadsNothing"
# A trial copy makes no backups, and no department connects to it.
_NOT_IN_A_TRIAL = ("NoOffsiteBackup", "BackupFailing", _UNREAD, "DepartmentDoesNotTakeItsOrders")
# The only metric of an `unless` that the gateway does not compute itself.
_RELAY_STANDBY = "qiaotou_relay_standby"
_ORDER = list(Urgency)
# department.CGJ, department.CGJ.dead, dispatch.replies.CGJ; rpc-intake, rpc-intake.commands; intake.inbox.0
_QUEUE = re.compile(
    r"(?:department|dispatch\.replies)\.([A-Z]+)(?:\.dead)?|rpc-(\w+)(?:\.commands)?|(\w+)\.inbox\.\d+"
)


class Observer:
    """Evaluates the alert rules against recent metrics, as Prometheus would."""

    def __init__(
        self,
        scrape: Callable[[], Sequence[Scrape]],
        *,
        rules: Sequence[Rule],
        free_bytes: Callable[[], int],
        upkeep: Upkeep,
        public: PublicAddress,
        vhost: str,
        software: DepartmentSoftware,
        further: Callable[[], Sequence[Sample]] = tuple,
    ) -> None:
        self._scrape = scrape
        self._rules = rules
        self._free_bytes = free_bytes
        self.upkeep = upkeep
        self.public = public
        self.failing = FailingServices()
        self._vhost = vhost
        self.software = software
        self._further = further
        # Every alert whose condition holds, with what it is about, however short that has lasted.
        self.holding: set[tuple[str, str]] = set()
        self._begun_at: datetime | None = None
        self._since = ConditionStarts()
        self._growth = CounterHistory(_list_counter_names(rules))

    def look(self, now: Callable[[], datetime], *, at_once: bool = False) -> Operations:
        """Scrape every process and return the state of the cell.

        `at_once` announces an urgent problem however new it is, for a reader who does not look again.
        """
        scrapes = self._scrape()
        at = now()
        self._begun_at = self._begun_at or at
        samples = [
            each
            for scrape in scrapes
            for each in scrape.samples
            # Other cells may use the same broker.
            if each.labels.get("vhost", self._vhost) == self._vhost
        ]
        queues = parts.Queues(samples)
        departments = self.software.note(queues.departments(), samples)
        samples += self.software.samples()
        samples += parts.build_own_samples(scrapes, samples, self._free_bytes)
        broker_since = next((each.since for each in scrapes if each.process == BROKER), None)
        awaited = self.software.list_awaited(departments, broker_since=broker_since, now=at)
        samples += parts.build_unread_samples(each for each in departments if each.code not in awaited)
        samples += self.failing.note(scrapes)
        samples += self.public.samples(at)
        samples += self.upkeep.look(at)
        samples += self._further()
        self._growth.note(samples, at)
        unread = self._since.note("", [each.code for each in departments if not each.consumers], at)
        # Nobody reads a queue from the moment on at which its reader has gone, not from the first order.
        known = {_UNREAD: unread}
        self.holding = set()
        notice = timedelta() if at_once else _EARLY
        found = (
            self._evaluate_rule(rule, samples, at, known.get(rule.name, NOTHING), notice=notice)
            for rule in self._rules
        )
        problems = [each for each in found if each is not None]
        fires = {each.alert for each in problems if each.urgency is not Urgency.EARLY}
        return Operations(
            at=at,
            watched_since=self._begun_at,
            problems=tuple(sorted(problems, key=lambda each: _ORDER.index(each.urgency))),
            alerts=tuple(
                Watched(
                    alert=each.name,
                    subject=ALERTS[each.name].subject,
                    title=ALERTS[each.name].title,
                    page=each.page,
                    fires=each.name in fires,
                )
                for each in self._rules
            ),
            processes=parts.describe_processes(scrapes),
            departments=parts.track_unread_queues(departments, unread),
            services=parts.describe_services(samples, queues),
            disks=parts.describe_disks(samples),
            certificate_until=self.public.certificate_until,
            backed_up_at=self.upkeep.backed_up_at,
            backup_checked_at=self.upkeep.backup_checked_at,
            names=list_part_names(each.process for each in scrapes),
        )

    def _evaluate_rule(
        self,
        rule: Rule,
        samples: Sequence[Sample],
        at: datetime,
        known: Mapping[str, datetime],
        *,
        notice: timedelta,
    ) -> Problem | None:
        """Return a rule's problem, with the subjects for which the rule fires or, if none, is pending."""
        values = _group_by_code(rule.beyond(samples, self._growth.increase))
        self.holding.update((rule.name, code) for code in values)
        since = self._since.note(rule.name, values, at, known=known)
        fires = {code for code, first in since.items() if at - first >= rule.after}
        early = {code for code, first in since.items() if rule.urgent and at - first >= notice}
        if not (fires or early):
            return None
        words = ALERTS[rule.name]
        affected = (
            Affected(code=code, since=since[code], figure=FIGURES[words.figure](values[code]))
            for code in fires or early
        )
        return Problem(
            alert=rule.name,
            urgency=Urgency.EARLY if not fires else Urgency.URGENT if rule.urgent else Urgency.OPEN,
            title=words.title,
            advice=words.advice,
            page=rule.page,
            affected=tuple(sorted(affected, key=lambda each: (each.since, each.code))),
        )


def create_observer(settings: GatewaySettings, further: Callable[[], Sequence[Sample]] = tuple) -> Observer:
    """Create the observer of the configured processes; `further` supplies additional samples."""
    left_out = _NOT_IN_A_TRIAL if settings.trial else ()
    rules = [each for each in (*read_rules(), *read_rules(OWN_RULES)) if each.name not in left_out]
    is_tried = not settings.trial and settings.public_check.lower() not in OFF
    targets = parse_targets(settings.observed)
    wanted = list_metrics(rules) | _SHOWN | {REPLIES, _RELAY_STANDBY}
    return Observer(
        lambda: scrape_all(targets, wanted=wanted),
        rules=rules,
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
        vhost=unquote(urlsplit(split_node_urls(settings.amqp_uri)[0]).path[1:]) if targets else "",
    )


def _list_counter_names(rules: Sequence[Rule]) -> frozenset[str]:
    """Return the names of the counters whose increase the rules use."""
    shares = (each for rule in rules for each in rule.conditions if isinstance(each, Share))
    return frozenset(part.metric for each in shares for part in (each.part, each.whole))


def _group_by_code(values: Values) -> Mapping[str, float]:
    """Return the values by department or process; several queues may belong to one."""
    found: dict[str, float] = defaultdict(float)
    for about, value in values.items():
        queue = _QUEUE.fullmatch(about)
        found[about if queue is None else next(filter(None, queue.groups()))] += value
    return found
