"""Finds the section of the manual that explains a screen."""

from collections.abc import Collection, Mapping
from functools import cache
from pathlib import Path

import msgspec

from gateway.manual.pages import CHINESE, CHINESE_INDEX, ENGLISH_INDEX, load_page


@cache
def load_screens() -> Mapping[str, str | dict[str, str]]:
    """Return the table of `screens.yml`."""
    table = Path(__file__).with_suffix(".yml").read_bytes()
    return msgspec.yaml.decode(table, type=dict[str, str | dict[str, str]])


def find_section(screen: str, *, roles: Collection[str], chinese: bool) -> str:
    """Return `page#anchor` for an address of the web client, or the index for an unknown one."""
    address = screen.removesuffix("/") or screen
    entry = load_screens().get(address) or load_screens().get(f"{address.rpartition('/')[0]}/:id")
    if entry is None:
        return CHINESE_INDEX if chinese else ENGLISH_INDEX
    if not isinstance(entry, str):
        readers = {*roles, "others"} if roles else {"resident", "others"}
        entry = next(section for role, section in entry.items() if role in readers)
    return _find_chinese_section(entry) if chinese else entry


def _find_chinese_section(section: str) -> str:
    name, anchor = section.split("#")
    anchors = dict(zip(load_page(name).sections, load_page(name + CHINESE).sections, strict=True))
    return f"{name}{CHINESE}#{anchors[anchor]}"
