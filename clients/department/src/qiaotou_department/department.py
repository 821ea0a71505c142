"""The subscriber, which handles one order after the other."""

import logging
import secrets
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from uuid import UUID, uuid4

from qiaotou_department import sender
from qiaotou_department.api import Api
from qiaotou_department.bus import Bus
from qiaotou_department.epochs import Epochs, RestoredHandler
from qiaotou_department.errors import LinkLost, MalformedMessage, NoAnswer, NotAllowed, Refused
from qiaotou_department.held import Held, Task
from qiaotou_department.link import Delivery, Link
from qiaotou_department.lookup import Lookup, is_reached
from qiaotou_department.messages import Answer, Change, Incoming, Message, Offer, Restored, offer_of, read
from qiaotou_department.order import Order
from qiaotou_department.reconciling import Reconciling
from qiaotou_department.settings import Settings
from qiaotou_department.stopping import stopped_by_signals

log = logging.getLogger(__name__)

POLL_S = 0.5  # the longest time until `stop` takes effect
MOST_DELIVERIES = 20  # then an order goes to the dead letters
CHECK_AFTER_S = 2.0  # without an answer, check over HTTP whether the step was taken
SHORTEST_PAUSE_S, LONGEST_PAUSE_S = 0.5, 30.0

Handler = Callable[[Order], None]
ChangeHandler = Callable[[Change], None]


class Department:
    """A department's connection to the system. Delivery is at least once: an order may come twice."""

    def __init__(
        self, settings: Settings, *, api: Api | None = None, connect: Callable[[Settings], Bus] = Link
    ) -> None:
        self.settings = settings
        self.api = api or Api(settings)
        self._connect = connect
        self._bus: Bus | None = None
        self._handler: Handler | None = None
        self._change_handler: ChangeHandler | None = None
        self._listener: Callable[[Answer], None] | None = None
        self._restored_handler: RestoredHandler | None = None
        self._epochs = Epochs()
        self._serving: int | None = None
        self._held = Held(settings.prefetch)
        self._reconciling = Reconciling()
        self._lookup = Lookup(self.api)
        self._stopping = threading.Event()

    @classmethod
    def from_env(cls) -> "Department":
        """Create a department from the environment variables `QIAOTOU_*`. Raises: BadSettings."""
        return cls(Settings.from_env())

    def on_order(self, handler: Handler) -> Handler:
        """Register a handler for orders; an order is acknowledged when the handler returns."""
        self._handler = handler
        return handler

    def on_change(self, handler: ChangeHandler) -> ChangeHandler:
        """Register a handler for the district centre's decisions about orders.

        A decision is acknowledged when the handler returns, and may be delivered twice.
        """
        self._change_handler = handler
        return handler

    def on_answer(self, listener: Callable[[Answer], None]) -> Callable[[Answer], None]:
        """Register a listener for answers that arrive while no step is waiting for them."""
        self._listener = listener
        return listener

    def on_restored(self, handler: RestoredHandler) -> RestoredHandler:
        """Register a handler that is called when the system has been restored from a backup.

        All open orders are sent again after a restore.
        """
        self._restored_handler = handler
        return handler

    def order(self, order_id: UUID) -> Order:
        """Return one of the department's orders, read over HTTP. Its steps must be taken inside a handler.

        Raises: ApiProblem, ApiUnavailable.
        """
        code = self.settings.department
        offer = offer_of(self.api.order(order_id), department=code, correlation_id=str(uuid4()))
        return self._make_order(offer)

    def stop(self) -> None:
        """End `run` after the current order."""
        self._stopping.set()

    def run(self, *, reconcile: bool = False) -> None:
        """Handle orders until SIGTERM, SIGINT or `stop`; reconnects by itself. Raises: NotAllowed.

        With `reconcile`, all open orders are sent again first, including signed ones.
        """
        pauses = _reconnect_pauses()
        if reconcile:
            self._reconciling.request()
        with stopped_by_signals(self.stop):
            while not self._stopping.is_set():
                try:
                    with self._open_connection() as bus:
                        bus.consume()
                        pauses = _reconnect_pauses()
                        self._serve(bus)
                except LinkLost as error:
                    pause_s = next(pauses)
                    log.warning("link lost (%s), again in %.1f s", error, pause_s)
                    self._stopping.wait(pause_s)

    def tell(self, message: Message) -> None:
        """Publish a message without waiting for its answer.

        The queue is not consumed, so answers meant for another program of the department stay there.
        """
        with closing(self._connect(self.settings)) as bus:
            bus.publish(message)

    def reconcile(self) -> int | None:
        """对账: have all open orders sent again, each with its current `state`.

        Returns the number of open orders. Outside a handler it returns None, because the answer goes to the
        queue's consumer. Raises: Refused, NoAnswer, LinkLost, NotAllowed.
        """
        message = sender.reconcile(self.settings.department)
        if self._serving != threading.get_ident():
            self.tell(message)
            return None
        self._publish(message)
        # Only the queue's answer has the number.
        answer = self._wait_for_answer(message, reached=lambda: False)
        if answer.code is not None:
            raise Refused(answer.code)
        return answer.open_orders

    def ask(self, message: Message, *, reached: Callable[[], bool]) -> Answer:
        """Publish a message and wait for its answer.

        Raises: NoAnswer, LinkLost, NotAllowed.
        """
        self._publish(message)
        return self._lookup.answer(message.id) or self._wait_for_answer(message, reached=reached)

    def _publish(self, message: Message) -> None:
        if self._bus is None or self._serving != threading.get_ident():
            raise LinkLost("steps are taken inside a handler, while the department runs")
        self._bus.publish(message)

    def _wait_for_answer(self, message: Message, *, reached: Callable[[], bool]) -> Answer:
        """Read the queue until the answer arrives; orders that arrive meanwhile are handled later."""
        deadline = time.monotonic() + self.settings.answer_timeout_s
        check_at = time.monotonic() + CHECK_AFTER_S
        while (now := time.monotonic()) < deadline:
            answer = self._next_answer(min(POLL_S, deadline - now))
            if answer is not None and answer.in_reply_to == message.id:
                return answer
            if answer is not None:
                self._notify_answer_listener(answer)
            if now >= check_at:
                check_at = now + CHECK_AFTER_S
                if is_reached(reached):
                    return Answer(in_reply_to=message.id, order_id=None)
        raise NoAnswer(f"{message.type} {message.id}")

    # Messages.

    def _serve(self, bus: Bus) -> None:
        """Receive and handle messages on one connection until `stop` is called."""
        while not self._stopping.is_set():
            if self._reconciling.is_due:
                message = sender.reconcile(self.settings.department)
                bus.publish(message)
                self._reconciling.ask(message.id)
            for failed in self._held.due():
                bus.give_back(failed, requeue=True)
            waiting = self._held.next(idle=False) or self._receive(bus)
            if waiting is not None:
                self._handle(bus, *waiting)

    def _receive(self, bus: Bus) -> tuple[Delivery, Task] | None:
        """Return the next order to handle; None if no order arrived in time."""
        if self._held.is_full:
            self._stopping.wait(POLL_S)
            return self._held.next(idle=True)
        delivery = bus.next(POLL_S)
        if delivery is None:
            return self._held.next(idle=True)
        message = self._read(bus, delivery)
        if isinstance(message, Answer):
            self._notify_answer_listener(message)
        if not isinstance(message, Task) or self._held.suspect((delivery, message)):
            return None
        return delivery, message

    def _next_answer(self, timeout_s: float) -> Answer | None:
        """Read one message, and return it if it is an answer; hold an order or a change for later."""
        if self._bus is None:
            raise LinkLost("the department does not run")
        delivery = self._bus.next(timeout_s)
        message = None if delivery is None else self._read(self._bus, delivery)
        if delivery is not None and isinstance(message, Task):
            self._held.read_ahead((delivery, message))
        return message if isinstance(message, Answer) else None

    def _read(self, bus: Bus, delivery: Delivery) -> Incoming | None:
        """Parse a message, and acknowledge it at once if it needs no handler."""
        try:
            message = read(delivery.body)
            restored = self._epochs.check(message, delivery.body)
        except MalformedMessage as error:
            log.error("a message that cannot be read goes to the dead letters: %s", error)  # noqa: TRY400
            bus.give_back(delivery, requeue=False)
            return None
        if restored is not None:
            self._handle_restore(bus, restored, is_announced=isinstance(message, Restored))
        if isinstance(message, Answer):
            self._reconciling.hear(message)
        if isinstance(message, Task) and not self._is_settled(delivery, message):
            return message
        bus.ack(delivery)
        return None if isinstance(message, Task) else message

    def _is_settled(self, delivery: Delivery, task: Task) -> bool:
        """Return whether a message needs no handler: it was already handled, or will be sent again."""
        if self._held.is_done(delivery):
            return True
        return isinstance(task, Offer) and self._reconciling.is_repeated(task, attempts=delivery.attempts)

    def _handle_restore(self, bus: Bus, restored: Restored, *, is_announced: bool) -> None:
        if not is_announced:
            # The system's announcement was lost, and with it the open orders that followed it.
            bus.publish(sender.reconcile(self.settings.department))
        if self._restored_handler is not None:
            self._restored_handler(restored)

    def _notify_answer_listener(self, answer: Answer) -> None:
        if self._listener is not None and not self._lookup.is_known(answer):
            self._listener(answer)

    def _handle(self, bus: Bus, delivery: Delivery, task: Task) -> None:
        """Call the handler of an order or a change, and acknowledge or retry the delivery."""
        try:
            self._call_handler(task)
        except (LinkLost, NotAllowed):
            raise
        except Refused as refusal:
            # The system would refuse the same step again; if the order stays open, it is offered again.
            log.error("order %s: refused %s", task.order_id, refusal.code)  # noqa: TRY400
        except Exception:
            log.exception("order %s: the handler failed", task.order_id)
            if delivery.attempts + 1 < MOST_DELIVERIES:
                self._held.fail(delivery, pause_s=min(2.0**delivery.attempts, LONGEST_PAUSE_S))
            else:
                bus.give_back(delivery, requeue=False)
            return
        finally:
            bus.resume()
        self._held.finish(delivery)
        bus.ack(delivery)

    def _call_handler(self, task: Task) -> None:
        if isinstance(task, Change):
            if self._change_handler is not None:
                self._change_handler(task)
        elif self._handler is not None:
            self._handler(self._make_order(task))

    def _make_order(self, offer: Offer) -> Order:
        return Order(offer, department=self.settings.department, api=self.api, voice=self)

    # The connection.

    @contextmanager
    def _open_connection(self) -> Iterator[Bus]:
        with closing(self._connect(self.settings)) as bus:
            self._bus, self._serving = bus, threading.get_ident()
            try:
                yield bus
            finally:
                self._bus = self._serving = None
                self._held.clear()


def _reconnect_pauses() -> Iterator[float]:
    """Yield growing random pauses, so that not all clients reconnect at the same time."""
    longest = SHORTEST_PAUSE_S
    while True:
        yield secrets.SystemRandom().uniform(longest / 2, longest)
        longest = min(longest * 2, LONGEST_PAUSE_S)
