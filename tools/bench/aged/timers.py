"""`python -m tools.bench.aged.timers PROCESS`: runs each timer once, with that process's settings."""

import importlib
import sys
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from functools import partial

import msgspec

from chassis.config import Settings
from chassis.data.engine import Database
from chassis.features import Every
from chassis.features.tasks import Timer
from chassis.jobs.child_process import TIMEOUT_S, ChildProcess
from chassis.pruning import prune
from contracts.retention import MIN_MEDIA_DAYS
from ops.cell import SERVICES, Cell
from ops.program import run_module
from ops.runtime.processes import build_environment
from ops.servers.servers import Servers
from services.retention import delete_old
from tools.bench.aged.timing import Timing, time_work

Jobs = dict[str, Callable[[], object]]


def measure(cell: Cell) -> list[Timing]:
    """Run the timers of every process of a running cell."""
    servers, found = Servers(cell), list[Timing]()
    for name in (*SERVICES, "gateway"):
        output = run_module((__name__, name), build_environment(cell, servers, name, mode=cell.mode))
        found += msgspec.json.decode(output.splitlines()[-1], type=list[Timing])
    databases = {name: Database(url) for name, url in servers.databases.get_relay_urls().items()}
    found += [time_work(f"relay: prune {name}", partial(prune, name, databases)) for name in databases]
    for database in databases.values():
        database.close()
    return found


def _list_service_jobs(service: str) -> Jobs:
    url = Settings.from_env().database_url
    database = Database(url, source=service)
    features = importlib.import_module(f"services.{service}.service").FEATURES
    timers = [each for feature in features for each in feature.timers if _is_enabled(each)]
    jobs: Jobs = {each.name: partial(each.run, database) for each in timers}
    for each in timers:
        if isinstance(getattr(each.run, "__self__", None), ChildProcess):
            jobs[each.name] = partial(_run_program, each.name, url)
    # The timer does nothing by day.
    return jobs | {"delete_old": partial(delete_old, database, now=datetime.now(UTC))}


def _is_enabled(timer: Timer) -> bool:
    return not isinstance(timer, Every) or timer.only_if is None or timer.only_if()


def _run_program(timer: str, url: str) -> None:
    """Do the work for which a timer starts a child process, whether it is due or not."""
    from services.intake.recurring.grouping_program import group_all  # noqa: PLC0415 - slow to import
    from services.intake.triage.training_program import learn_all  # noqa: PLC0415

    with closing(Database(url, pool_size=1, timeout_s=TIMEOUT_S)) as database:
        {"group_cases": group_all, "learn_categories": learn_all}[timer](database)


def _list_gateway_jobs() -> Jobs:
    from gateway.app_services import app_services_of  # noqa: PLC0415 - slow to import
    from gateway.auth.repository import SqlSessions  # noqa: PLC0415
    from gateway.background.access import record_access  # noqa: PLC0415
    from gateway.background.doors import copy_doors  # noqa: PLC0415
    from gateway.background.duty_phones import copy_duty_phones  # noqa: PLC0415
    from gateway.background.eraser import Eraser  # noqa: PLC0415
    from gateway.background.expiry import MediaExpiry  # noqa: PLC0415
    from gateway.background.pairs import finish_pairs  # noqa: PLC0415
    from gateway.background.stripper import strip_files  # noqa: PLC0415
    from gateway.pending_commands import SqlPendingCommands  # noqa: PLC0415
    from gateway.wsgi import serve  # noqa: PLC0415

    services = app_services_of(serve())
    database, rpc = services.database, services.rpc
    pending = SqlPendingCommands(database, services.settings.pending_keys)
    stores = (services.transfers, services.uploads, services.sessions, services.sign_ins, services.allowances)
    expiry = MediaExpiry(database, services.storage, rpc, days=MIN_MEDIA_DAYS)
    return {
        **{f"cleanup {type(each).__name__}": each.delete_expired for each in (*stores, pending, expiry)},
        "pair": partial(finish_pairs, pending, rpc),
        "doors": partial(copy_doors, rpc),
        "duty_phones": partial(copy_duty_phones, rpc),
        "stripping": partial(strip_files, database, services.storage, rpc),
        "access": partial(record_access, SqlSessions(services.database), rpc),
        "erasure": Eraser(rpc, services.uploads.erase).erase_all,
    }


def _main(process: str) -> None:
    jobs = _list_gateway_jobs() if process == "gateway" else _list_service_jobs(process)
    timings = [time_work(f"{process}: {name}", work) for name, work in jobs.items()]
    print(f"\n{msgspec.json.encode(timings).decode()}")


if __name__ == "__main__":
    _main(sys.argv[1])
