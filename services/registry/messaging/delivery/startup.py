"""Checks the settings for text messages and e-mails when the service starts."""

import structlog

from services.registry.messaging.delivery.settings import WrongDeliverySettingsError, get_delivery_settings


def check_delivery_settings() -> None:
    """Read the settings, and log what is wrong with them. Raises: WrongDeliverySettingsError."""
    try:
        get_delivery_settings()
    except WrongDeliverySettingsError as error:
        # Tracebacks are logged without messages, and this one says what to correct.
        structlog.get_logger().error("delivery.wrong_settings", reason=str(error))
        raise
