"""Settles the votes that a restore has interrupted."""

import os

import psycopg

from chassis.crypto.vote_keys import VoteKeys
from ops.cell import Cell
from ops.program import run_module
from ops.runtime.display import Display
from ops.runtime.processes import build_environment
from ops.servers.servers import Servers

_SERVICE = "governance"
_UNDER_WAY = """
SELECT id, community, state NOT IN ('closed', 'counting') AND opens_at <= cell_now(),
    mode = 'secret' AND box_emptied_at IS NULL
    AND EXISTS (SELECT FROM participation WHERE vote_id = v.id AND channel = 'online')
FROM vote v WHERE state IN ('noticed', 'open', 'extended', 'closed', 'counting') ORDER BY community, id
"""
_VOIDED = "SELECT id FROM vote WHERE id = ANY(%s) AND state = 'voided'"
_VOID = (
    "The secret vote {id} of {community} is void, because its ballots or their key are missing. Everybody on "
    "its roll is told when the cell starts, and its committee has to hold it again."
)
_RUNNING = (
    "The vote {id} of {community} was running: ballots that were cast after the backup are lost. Tell its "
    "committee. Those voters can vote again until it closes; if that is too late, the guidance centre has to "
    "declare it void."
)


def settle(cell: Cell, servers: Servers, display: Display, *, mode: str) -> None:
    """Void the secret votes whose ballots cannot all be opened, and warn about every interrupted vote.

    Raises: OperatorError.
    """
    keys = VoteKeys(cell.vote_keys)
    # Governance deletes an unneeded key a day after its file's time, so start that day now.
    for each in keys.list_votes():
        os.utime(keys.get_path(each))
    with psycopg.connect(servers.databases.url(_SERVICE), autocommit=True) as connection:
        votes = connection.execute(_UNDER_WAY).fetchall()
        if sealed := [vote_id for vote_id, *_, is_sealed in votes if is_sealed]:
            environment = build_environment(cell, servers, _SERVICE, mode=mode)
            run_module(("services.governance.restored", *map(str, sealed)), environment)
        voided = {vote_id for (vote_id,) in connection.execute(_VOIDED, [sealed])}
    for vote_id, community, is_running, _ in votes:
        if vote_id in voided or is_running:
            display.warning(
                (_VOID if vote_id in voided else _RUNNING).format(id=vote_id, community=community)
            )
