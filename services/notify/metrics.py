"""The metrics of notify."""

from collections.abc import Iterable

from prometheus_client import Counter

from services.notify.texts.keys import TEMPLATES, AnyTemplate

NOTIFICATIONS = Counter("qiaotou_notifications_total", "Messages to persons", ["template"])
# Looked up only once, since a case causes a dozen messages. It also makes unused texts report 0.
_OF_TEMPLATE = {each: NOTIFICATIONS.labels(each.value) for each in TEMPLATES}


def count(templates: Iterable[AnyTemplate]) -> None:
    """Count messages by template."""
    for template in templates:
        _OF_TEMPLATE[template].inc()
