"""After a restore, revokes the access that had ended since the backup; see `chassis.crypto.access_record`."""

from contextlib import closing, suppress
from datetime import UTC, datetime, timedelta

import psycopg
from sqlalchemy.exc import DBAPIError

from chassis.context import Context
from chassis.crypto.access_record import AccessRecord, hash_grant
from chassis.crypto.period_keys import PeriodKeys
from chassis.data.engine import Database
from chassis.local_time import SHANGHAI
from contracts.intake.erasure_queries import ListLaterMarks
from contracts.registry.queries.privacy import RecordAccess
from contracts.topology import name_department_user
from gateway.auth.repository import SqlSessions
from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.program import run_module
from ops.recovery.keys import select_department_passwords
from ops.runtime import period_keys
from ops.runtime.department_settings import get_settings_path
from ops.runtime.display import Display
from ops.runtime.processes import build_environment
from ops.runtime.supervision import Supervisor
from ops.servers.broker_access import get_secret_name
from ops.servers.servers import Servers
from services.intake.case.store.later_marks import list_later_marks
from services.registry.accounts import grants

_PATIENCE_S = 60


def update_record(cell: Cell) -> None:
    """Record who has access and which cases were marked confidential, just before a restore deletes the data.

    `withdraw_again` applies this record afterwards. Nothing is done if the cell is stopped or has no file of
    period keys, which holds the record.
    """
    if not Supervisor(cell).is_running() or period_keys.read_if_exists(cell) is None:
        return
    servers = Servers(cell)
    context = Context.for_system()
    at = datetime.now(UTC)
    # Damaged databases are a reason to restore. The record then ends earlier, and the restore says when.
    with (
        suppress(DBAPIError, psycopg.Error),
        _open(servers, "gateway") as gateway,
        _open(servers, "intake") as intake,
        _open(servers, "registry") as registry,
    ):
        marks = list_later_marks(intake, context, ListLaterMarks())
        query = RecordAccess(at=at, tokens=tuple(SqlSessions(gateway).list_grants()), marks=marks)
        grants.write_record(
            registry, context, query, PeriodKeys(period_keys.get_path(cell)), quiet=timedelta()
        )


def withdraw_again(
    cell: Cell, servers: Servers, display: Display, *, mode: str, backup: datetime | None
) -> None:
    """Repeat what a restore has undone: the revoking of access, and the marking of cases as confidential.

    Warn of the periods that the access record does not cover. `backup` is the time of the backup, if that is
    known. Raises: OperatorError.
    """
    key_file = period_keys.read_if_exists(cell)
    record = AccessRecord() if key_file is None else key_file.access
    with display.stage("Withdrawing access that has ended"):
        with _open(servers, "registry") as registry:
            accounts = grants.withdraw_ended(registry, record)
        departments = _revoke_tokens(cell, servers, record)
        marked_cases = 0
        if record.marks:
            module = ("services.intake.restored", str(period_keys.get_path(cell)))
            output = run_module(module, build_environment(cell, servers, "intake", mode=mode))
            # The module prints last how many cases it has marked.
            marked_cases = int(output.splitlines()[-1])
    _show_withdrawn(accounts, departments, marked_cases, display)
    for start, end in record.list_gaps(backup, datetime.now(UTC)):
        first = None if start is None else _format(start)
        last = _format(end)
        display.warning(
            f"Missing: from {first or 'the backup'} to {last} (Beijing time). If access was taken away, a "
            "password changed or a case marked confidential in that period, this cell does not know it.",
            f"缺少记录的时段：{first or '备份时'} 至 {last}（北京时间）。"
            "这段时间里如有收回权限、修改密码或设为保密的操作，本系统无从得知。",
        )


def _revoke_tokens(cell: Cell, servers: Servers, record: AccessRecord) -> list[str]:
    """Revoke the tokens and broker passwords that have ended; return the departments that had one.

    The next start gives these departments new ones.
    """
    with _open(servers, "gateway") as gateway:
        sessions = SqlSessions(gateway)
        ended = [token for grant, token in sessions.list_grants().items() if grant in record.ended]
        for token in ended:
            sessions.revoke(token.token_hash)
    departments = {code for token in ended if (code := token.scope.get("department"))}
    for code, password in select_department_passwords(cell.secrets.read_all()).items():
        if hash_grant(password) in record.ended:
            cell.secrets.delete(get_secret_name(name_department_user(code)))
            departments.add(code)
    for code in departments:
        get_settings_path(cell, code).unlink(missing_ok=True)
    return sorted(departments.intersection(DepartmentList(cell).codes()))


def _show_withdrawn(
    accounts: grants.Withdrawn, departments: list[str], marked_cases: int, display: Display
) -> None:
    def warn(names: list[str], english: str, chinese: str) -> None:
        if names:
            display.warning(english.format(", ".join(names)), chinese.format("、".join(names)))

    warn(accounts.closed, "Accounts that stay closed: {}.", "这些账号仍然停用：{}。")
    warn(
        accounts.passwords,
        "These accounts changed how they sign in after the backup, and have no password: {}. Invite them "
        "again in the browser, or with ./qiaotou account reset-password LOGIN.",
        "这些账号在备份之后改过登录方式，现在没有密码：{}。"
        "请在网页上重新邀请，或运行 ./qiaotou account reset-password 登录名。",
    )
    warn(
        accounts.roles,
        "These accounts do not get back the roles that they lost after the backup: {}. If they had new "
        "appointments, enter those again.",
        "这些账号在备份之后被收回的角色没有恢复：{}。有新任职的，请重新录入。",
    )
    warn(
        departments,
        "The access that these departments had at the backup stays revoked: {}. The next start writes new "
        "settings files; hand them to those that still use their software.",
        "这些部门在备份时的接入凭据仍然无效：{}。系统启动时会生成新的设置文件，请交给仍需接入的部门。",
    )
    if marked_cases:
        display.print(
            f"Cases that stay confidential: {marked_cases}.", f"有 {marked_cases} 个案件已重新设为保密。"
        )


def _format(at: datetime) -> str:
    return f"{at.astimezone(SHANGHAI):%Y-%m-%d %H:%M:%S}"


def _open(servers: Servers, service: str) -> closing[Database]:
    return closing(Database(servers.databases.url(service), source=service, timeout_s=_PATIENCE_S))
