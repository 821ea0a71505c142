"""The benchmark of the desks."""

import re

from ops.cell import REPOSITORY
from tools.bench.lists.desks import DESKS, WITHOUT_LIST


def test_the_benchmark_opens_every_desk_of_the_client() -> None:
    source = (REPOSITORY / "web/src/desk/desks.ts").read_text(encoding="utf-8")
    opened = {address.partition("#")[0] for addresses in DESKS.values() for address in addresses}
    assert opened | set(WITHOUT_LIST) == set(re.findall(r"to: '(/[^']+)'", source))
