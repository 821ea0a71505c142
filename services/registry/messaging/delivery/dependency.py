"""Makes the settings for text messages and e-mails a dependency of the service."""

from typing import Any

import structlog
from nameko.extensions import DependencyProvider

from services.registry.messaging.delivery.settings import (
    DeliverySettings,
    WrongDeliverySettingsError,
    delivery_settings,
)


class DeliverySettingsDependency(DependencyProvider):  # type: ignore[misc]
    """Validates the delivery settings at start-up, so that invalid ones stop the process."""

    def setup(self) -> None:
        """Read the variables. Raises: WrongDeliverySettingsError."""
        try:
            delivery_settings()
        except WrongDeliverySettingsError as error:
            # Tracebacks are logged without messages, and this one says what to correct.
            structlog.get_logger().error("delivery.wrong_settings", reason=str(error))
            raise

    def get_dependency(self, worker_ctx: Any) -> DeliverySettings:  # noqa: ARG002 - nameko's signature
        """Return the settings."""
        return delivery_settings()
