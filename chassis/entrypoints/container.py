"""Access to the settings and the database of a nameko service container."""

from collections.abc import Callable, Sequence
from typing import Any, cast

from nameko.extensions import DependencyProvider

from chassis.config import Settings
from chassis.data.clock import refuse_moved_clock
from chassis.data.engine import Database
from chassis.data.leases import Leases


def get_settings(container: Any) -> Settings:
    """Return the settings that the runner has put into the container's configuration."""
    return cast("Settings", container.config["settings"])


def create_leases(settings: Settings) -> Leases | None:
    """Return leases with a connection of their own; None on a single host, which needs none."""
    return Leases(settings.database_url) if settings.host_number else None


class DatabaseDependency(DependencyProvider):  # type: ignore[misc]
    """The nameko dependency that provides the service's database, shared by the whole process."""

    def setup(self) -> None:
        """Connect to the database, and refuse to start a production cell whose clock was moved."""
        settings = get_settings(self.container)
        self.database = Database(settings.database_url, source=self.container.service_name)
        self.leases = create_leases(settings)
        with self.database.reading() as connection:
            refuse_moved_clock(connection, mode=settings.mode)
        self.container.config["health"].add_database(
            self.container.service_name, self.database, is_first=settings.process == 0
        )

    def stop(self) -> None:
        """Close every connection."""
        if self.leases is not None:
            self.leases.release()
        self.database.close()

    def get_dependency(self, worker_ctx: Any) -> Database:  # noqa: ARG002 - nameko's signature
        """Return the database."""
        return self.database


class StartupChecks(DependencyProvider):  # type: ignore[misc]
    """The nameko dependency that runs the features' checks of their settings before the service starts."""

    def __init__(self, checks: Sequence[Callable[[], object]]) -> None:
        self._checks = checks

    def setup(self) -> None:
        """Run the checks; an exception stops the process."""
        for check in self._checks:
            check()


def get_database(container: Any) -> Database:
    """Return the database of a container that has been set up."""
    return _find_database_dependency(container).database


def is_leader(container: Any) -> bool:
    """Return whether this host runs the service's exclusive timers.

    If no host runs them yet, this call takes their lease for this host.
    """
    leases = _find_database_dependency(container).leases
    return leases is None or bool(leases.acquire(["timers"]))


def _find_database_dependency(container: Any) -> DatabaseDependency:
    (found,) = [each for each in container.dependencies if isinstance(each, DatabaseDependency)]
    return found
