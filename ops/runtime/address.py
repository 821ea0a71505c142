"""Prints the address of the web client, for this machine and for phones in the same network."""

import ipaddress
from socket import AF_INET

import psutil
import segno

from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import get_api_url
from ops.runtime.display import Display

EVERYWHERE = "0.0.0.0"  # noqa: S104 - asked for by `up --lan`
_WITHOUT_TLS = (
    "Without TLS, phones cannot send their position or open the page offline. "
    "docs/operator/deployment.md describes how to set up TLS."
)


def show(cell: Cell, display: Display, *, lan: bool) -> None:
    """Print the address to open; with `lan` also the one for phones, as a QR code."""
    display.print(f"\n[bold]Open       {get_api_url(cell)}[/bold]")
    if not lan:
        return
    address = find_lan_address()
    if address is None:
        display.error("Phones cannot reach this machine: it has no address in a local network.")
        return
    url = f"http://{address}:{cell.ports['gateway']}"
    display.print(f"[bold]On a phone {url}[/bold]   (in the same network)")
    for line in _draw_qr_code(url):
        display.print(f"           [bright_white on black]{line}[/]")
    display.print(f"           {_WITHOUT_TLS}")


def find_lan_address() -> str | None:
    """Return this machine's address in a private network, None where it has none."""
    found = (
        each.address
        for name, addresses in psutil.net_if_addrs().items()
        if not name.startswith(("lo", "docker", "br-", "veth"))
        for each in addresses
        if each.family == AF_INET and each.address != LOOPBACK
    )
    return next((each for each in found if ipaddress.ip_address(each).is_private), None)


def _draw_qr_code(url: str) -> list[str]:
    """Return a QR code of half blocks, two rows in each line."""
    rows = [bytes(row) for row in segno.make(url, error="l").matrix_iter(border=2)]
    if len(rows) % 2:
        rows.append(bytes(len(rows[0])))
    blocks = {(0, 0): "█", (0, 1): "▀", (1, 0): "▄", (1, 1): " "}
    return [
        "".join(blocks[above, below] for above, below in zip(*pair, strict=True))
        for pair in zip(rows[::2], rows[1::2], strict=True)
    ]
