"""Checks the cell's other hosts, since a lost host cannot report itself."""

from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from gateway.operations.samples import Sample
from gateway.server.hosts import Host, read_hosts
from gateway.settings import GatewaySettings

HOST_UP = "qiaotou_host_up"
_TIMEOUT_S = 3.0


def probe_other_hosts(settings: GatewaySettings) -> list[Sample]:
    """Return for each other host whether its gateway answers, and reaches the database and the broker."""
    hosts = read_hosts(Path(settings.hosts_file)) if settings.hosts_file else []
    return [
        Sample(HOST_UP, {"process": each.gateway}, _is_healthy(each))
        for each in hosts
        if each.number != settings.host_number
    ]


def _is_healthy(host: Host) -> bool:
    try:
        with closing(HTTPConnection(host.address, host.port, timeout=_TIMEOUT_S)) as connection:
            connection.request("GET", "/api/v1/healthz")
            with connection.getresponse() as response:
                return response.status == HTTPStatus.OK
    except OSError, HTTPException:
        return False
