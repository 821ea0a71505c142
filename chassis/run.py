"""Run one service: `python -m chassis.run services.intake.service:IntakeService`."""

# Must come before all other imports: green sockets, and psycopg waiting on them in Python. Waiting in C would
# block every green thread of the process during each query.
import os

os.environ["PSYCOPG_WAIT_FUNC"] = "wait_selector"
# eventlet's own resolver takes a quarter of a second and 8 MB at every start. The system's blocks the process
# while it looks up a name, which only happens when a connection is made.
os.environ["EVENTLET_NO_GREENDNS"] = "yes"

import warnings

warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")

import eventlet  # noqa: E402

eventlet.monkey_patch()

import chassis.without_rich  # noqa: E402, F401

# isort: split
import importlib  # noqa: E402
import signal  # noqa: E402
import sys  # noqa: E402
from typing import Any  # noqa: E402

import structlog  # noqa: E402
from eventlet.event import Event  # noqa: E402
from eventlet.hubs import get_hub  # noqa: E402
from nameko.runners import ServiceRunner  # noqa: E402

from chassis import log as logs  # noqa: E402
from chassis.config import Settings  # noqa: E402
from chassis.garbage import collect_less  # noqa: E402
from chassis.health import HealthChecks  # noqa: E402
from chassis.health_server import HealthServer  # noqa: E402
from chassis.shutdown import exit_process  # noqa: E402

MAX_WORKERS = 64


def load(path: str) -> Any:
    """Return the class named `module:Class`. Raises: ImportError, AttributeError."""
    module, _, name = path.partition(":")
    return getattr(importlib.import_module(module), name)


def run(service_cls: Any, settings: Settings) -> int:
    """Run until SIGTERM or SIGINT; a second signal ends at once. Returns the exit code."""
    log = structlog.get_logger()
    health = HealthChecks()
    runner = ServiceRunner(
        {
            "AMQP_URI": settings.amqp_uri,
            "max_workers": MAX_WORKERS,
            "settings": settings,
            "health": health,
        }
    )
    runner.add_service(service_cls)
    told = Event()
    _on_signals(told)
    runner.start()
    health_server = HealthServer(settings.metrics_port, health.checks(), host=settings.metrics_host)
    health_server.start()
    log.info("service.started", process=settings.process, processes=settings.processes)
    eventlet.spawn(_wait_for_death, runner, told)
    code = int(told.wait())
    if code == 0:
        runner.stop()
        log.info("service.stopped")
    health_server.stop()
    return code


def _on_signals(told: Event) -> None:
    def on_signal(number: int, _frame: object) -> None:
        if told.ready():
            os._exit(128 + number)
        get_hub().schedule_call_global(0, told.send, 0)

    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, on_signal)


def _wait_for_death(runner: ServiceRunner, told: Event) -> None:
    """End the process if its container dies; the supervisor starts a new one."""
    try:
        runner.wait()
    except Exception:  # noqa: BLE001 - whatever killed it, the process must end
        structlog.get_logger().exception("service.died")
        if not told.ready():
            told.send(1)


def main() -> int:
    """Run the service named by the first argument."""
    settings = Settings.from_env()
    # Also before the imports, during which collections would find nothing.
    collect_less()
    service_cls = load(sys.argv[1])
    logs.configure(settings.log_level, service=service_cls.name)
    collect_less()
    return run(service_cls, settings)


if __name__ == "__main__":
    exit_process(main())
