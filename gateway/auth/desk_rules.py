"""When desks lock, and from which addresses their roles may work (ADR 0068)."""

from collections.abc import Iterable
from datetime import timedelta
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network

from contracts.vocabulary import Role
from gateway.settings import GatewaySettings

_STAFF_ROLES = frozenset(Role) - {Role.RESIDENT}
_DESK_ROLES = _STAFF_ROLES - {Role.GRID_WORKER}
# A department's officers work in the field too.
_OFFICE_ROLES = _DESK_ROLES - {Role.DEPARTMENT}
_MAX_IDLE_MINUTES = 720


class DeskRules:
    """The district's settings for desks. Raises: ValueError for an invalid one."""

    def __init__(self, settings: GatewaySettings) -> None:
        if not 0 <= settings.desk_idle_minutes <= _MAX_IDLE_MINUTES:
            raise ValueError(f"QIAOTOU_DESK_IDLE_MINUTES must be 1 to {_MAX_IDLE_MINUTES}, or 0 for no lock")
        self._idle_limit = timedelta(minutes=settings.desk_idle_minutes) or None
        self._networks = _parse_networks(settings.desk_networks)
        self._restricted = _parse_roles(settings.desk_network_roles)

    def get_idle_limit(self, roles: Iterable[str]) -> timedelta | None:
        """Return how long a desk with these roles may be idle; None if it never locks."""
        return None if _DESK_ROLES.isdisjoint(roles) else self._idle_limit

    def restricts(self, roles: Iterable[str]) -> bool:
        """Return whether one of these roles may work only from the address ranges."""
        return bool(self._networks) and not self._restricted.isdisjoint(roles)

    def admits(self, address: str) -> bool:
        """Return whether an address is in one of the ranges."""
        plain = normalise_address(address)
        return bool(plain) and any(ip_address(plain) in network for network in self._networks)


def normalise_address(address: str) -> str:
    """Return an IP address in its usual spelling, or an empty string for anything else."""
    try:
        parsed = ip_address(address.partition("%")[0])
    except ValueError:
        return ""
    return str(parsed.ipv4_mapped or parsed) if isinstance(parsed, IPv6Address) else str(parsed)


def _parse_networks(setting: str) -> tuple[IPv4Network | IPv6Network, ...]:
    try:
        return tuple(ip_network(each) for each in _split(setting))
    except ValueError as error:
        raise ValueError(f"QIAOTOU_DESK_NETWORKS takes ranges such as 10.20.0.0/16: {error}") from error


def _parse_roles(setting: str) -> frozenset[str]:
    roles = frozenset(_split(setting))
    if not roles <= _STAFF_ROLES:
        raise ValueError(f"QIAOTOU_DESK_NETWORK_ROLES takes some of {', '.join(sorted(_STAFF_ROLES))}")
    return roles or _OFFICE_ROLES


def _split(setting: str) -> list[str]:
    return setting.replace("，", " ").replace(",", " ").split()
