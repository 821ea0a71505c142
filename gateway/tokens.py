"""The HTTP tokens of departments: `python -m gateway.tokens issue --department CGJ`, `... revoke ...`.

Programs that report by Open311 have a key, which is a token too.

A token is printed once; the database only has its hash. QIAOTOU_DATABASE_URL is the URL of the gateway's
database.
"""

import sys
from datetime import timedelta
from uuid import NAMESPACE_URL, uuid5

import click

from chassis.data.engine import Database
from contracts.vocabulary import Role
from gateway.answers import Account
from gateway.auth.repository import SqlSessions
from gateway.auth.session_values import DEPARTMENT, PROGRAM
from gateway.auth.sessions import Sessions
from gateway.settings import GatewaySettings

DAYS = 365


def build_department_account(department: str) -> Account:
    """Return the account of a department's tokens."""
    return Account(
        account_id=str(uuid5(NAMESPACE_URL, f"urn:qiaotou:department:{department}")),
        display_name=department,
        roles=(Role.DEPARTMENT.value,),
        community=None,
        grid=None,
        department=department,
    )


def issue(repository: SqlSessions, department: str, *, days: int = DAYS) -> str:
    """Make a token for a department and return it; it is not stored."""
    sessions = Sessions(repository, lifetime=timedelta(days=days))
    token, _ = sessions.open(account=build_department_account(department), kind=DEPARTMENT)
    return token


def revoke(repository: SqlSessions, department: str) -> int:
    """Revoke all tokens of a department; return their number."""
    return repository.revoke_all(build_department_account(department).account_id, kind=DEPARTMENT)


def build_program_account(name: str) -> Account:
    """Return the account of an Open311 client. Like the hotline, it reports cases for other people."""
    return Account(
        account_id=str(uuid5(NAMESPACE_URL, f"urn:qiaotou:program:{name}")),
        display_name=name,
        roles=(Role.HOTLINE.value,),
        community=None,
        grid=None,
        department=None,
    )


def issue_key(repository: SqlSessions, program: str, *, days: int = DAYS) -> str:
    """Make a key for a program and return it; it is not stored."""
    sessions = Sessions(repository, lifetime=timedelta(days=days))
    return sessions.open(account=build_program_account(program), kind=PROGRAM)[0]


def revoke_keys(repository: SqlSessions, program: str) -> int:
    """Revoke all keys of a program; return their number."""
    return repository.revoke_all(build_program_account(program).account_id, kind=PROGRAM)


def _open_session_repository() -> SqlSessions:
    url = GatewaySettings.from_env().database_url
    if not url:
        raise click.UsageError("QIAOTOU_DATABASE_URL is not set")
    return SqlSessions(Database(url, pool_size=1))


@click.group()
def main() -> None:
    """Departments' HTTP tokens."""


@main.command("issue")
@click.option("--department", required=True, help="The department's code, e.g. CGJ.")
@click.option("--days", default=DAYS, show_default=True, type=click.IntRange(1, 3650))
def issue_command(department: str, days: int) -> None:
    """Print a new token. Earlier ones stay valid."""
    click.echo(issue(_open_session_repository(), department, days=days))


@main.command("revoke")
@click.option("--department", required=True, help="The department's code, e.g. CGJ.")
def revoke_command(department: str) -> None:
    """Revoke all tokens of a department."""
    click.echo(f"{revoke(_open_session_repository(), department)} revoked")


if __name__ == "__main__":
    sys.exit(main())
