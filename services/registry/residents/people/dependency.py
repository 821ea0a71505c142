"""Makes the encryption keys a dependency of the service."""

from typing import Any

from nameko.extensions import DependencyProvider

from services.registry.residents.people.settings import PersonSettings, person_settings


class PersonSettingsDependency(DependencyProvider):  # type: ignore[misc]
    """Validates the encryption keys at start-up, so that missing keys stop the process."""

    def setup(self) -> None:
        """Read the keys. Raises: NoSealingKeysError."""
        person_settings()

    def get_dependency(self, worker_ctx: Any) -> PersonSettings:  # noqa: ARG002 - nameko's signature
        """Return the settings for persons."""
        return person_settings()
