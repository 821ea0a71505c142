"""The gateway and the five services in one thread, on real databases, with the test as their broker."""

from collections import Counter
from contextlib import contextmanager
from importlib import import_module

from msgspec.structs import replace

from chassis.bus.inbound import Inbound
from chassis.rpc_client import RpcClient
from contracts.naming import EVENTS_EXCHANGE
from contracts.streams import is_subscribed
from demo.http_client import Client
from services.dispatch.work_order.feature import REPLIES
from tests.support.messages import rows
from tests.support.statements import noted_statements

SERVICES = ("registry", "intake", "dispatch", "governance", "notify")
_NEW_ROWS = "SELECT position, exchange, type, body FROM outbox WHERE position > :last ORDER BY position"


class InlineCell(RpcClient):
    """Handles each request and message at once, and counts statements by process and messages by kind."""

    def __init__(self, databases):
        super().__init__("")
        self.statements, self.messages = Counter(), Counter()
        self.databases = databases
        self._services = {name: import_module(f"services.{name}.service") for name in SERVICES}
        self._last = dict.fromkeys(SERVICES, 0)

    @contextmanager
    def running(self, process):
        """Count the statements of a block for one process, except those of blocks inside it."""
        before = self.statements.total()
        with noted_statements() as noted:
            yield
        self.statements[process] += len(noted) - (self.statements.total() - before)

    def skip_stored_events(self):
        """Treat the events in the outboxes as delivered, as they are in a copy of another cell."""
        for name, database in self.databases.items():
            self._last[name] = rows(database, "SELECT coalesce(max(position), 0) FROM outbox")[0][0]

    def deliver(self):
        """Bring events to the services that follow them, until no new ones arise."""
        while events := [each for source in SERVICES for each in self._new_events(source)]:
            for name, service in self._services.items():
                if batch := [each for each in events if is_subscribed(name, each.routing_key)]:
                    self.messages["deliveries of events"] += len(batch)
                    with self.running(name):
                        service.EVENTS.process(self.databases[name], batch)

    def reply(self, message):
        """Hand a department's message to dispatch."""
        self.messages["from the department"] += 1
        with self.running("dispatch"):
            REPLIES.process(self.databases["dispatch"], [message])
        self.deliver()

    def _new_events(self, source):
        for position, exchange, kind, body in rows(
            self.databases[source], _NEW_ROWS, last=self._last[source]
        ):
            self._last[source] = position
            self.messages["events" if exchange == EVENTS_EXCHANGE else "to the department"] += 1
            if exchange == EVENTS_EXCHANGE:
                yield Inbound(bytes(body), "", kind, {})

    def _send_through_breaker(self, service, messages, context, _timeout_s):
        # These tests judge what is stored, and a busy machine can hold up any request for seconds.
        headers = replace(context, deadline=None).to_headers()
        batch = [Inbound(body, "", key, headers) for key, body in messages]
        self.messages["requests"] += len(batch)
        with self.running(service):
            if ".commands." in batch[0].routing_key:
                return self._services[service].COMMANDS.process(self.databases[service], batch)
            return [self._services[service].QUERIES.process(self.databases[service], *batch)]


class InlineClient(Client):
    """Sends requests to the Flask application of an inline cell, and then delivers their events."""

    def __init__(self, app, cell):
        super().__init__("", 0)
        self._browser, self._cell = app.test_client(use_cookies=False), cell

    def _exchange(self, method, path, body, sent):
        with self._cell.running("gateway"):
            response = self._browser.open(path, method=method, data=body, headers=sent)
        self._cell.deliver()
        return response.status_code, response.data
