"""The dispatch service: work orders 工单, their deadlines, and the messages to and from departments."""

from chassis.entrypoints.service import build_service
from services.dispatch.feature import GENERAL
from services.dispatch.responsibility.feature import RESPONSIBILITY
from services.dispatch.steering.feature import STEERING
from services.dispatch.work_order.feature import WORK_ORDERS
from services.feature import CHASSIS

# Hooks run in this order. Like every handler, they lock a case's orders first.
FEATURES = (WORK_ORDERS, STEERING, RESPONSIBILITY, GENERAL, CHASSIS)
DispatchService = build_service("dispatch", FEATURES, event_linger_s=0.04)
COMMANDS, EVENTS, QUERIES = DispatchService.commands, DispatchService.events, DispatchService.queries
