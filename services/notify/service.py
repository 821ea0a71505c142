"""The notify service: creates notifications 通知 from events, and schedules their delivery."""

from chassis.entrypoints.service import build_service
from services.feature import CHASSIS
from services.notify.delivery.feature import DELIVERY
from services.notify.feature import GENERAL
from services.notify.message.feature import MESSAGES
from services.notify.reference.feature import REFERENCE

FEATURES = (DELIVERY, MESSAGES, REFERENCE, GENERAL, CHASSIS)
NotifyService = build_service("notify", FEATURES, event_linger_s=1.0)
COMMANDS, EVENTS, QUERIES = NotifyService.commands, NotifyService.events, NotifyService.queries
