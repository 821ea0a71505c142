"""Whatever we show to the authors of other programs is in the public API."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from gateway import openapi
from ops.cell import REPOSITORY
from tools.compatibility.operations import parse_operations

PUBLIC = set(parse_operations(json.loads(openapi.PATH.read_bytes())))
# Upgrade notes also name what is gone.
GUIDES = [
    page
    for page in (*REPOSITORY.glob("README*.md"), *REPOSITORY.glob("docs/**/*.md"))
    if page.parent.name not in {"adr", "developer"} and not page.name.startswith("upgrading")
]
KITS = [each for each in REPOSITORY.glob("clients/**/*") if each.suffix in {".md", ".py", ".mjs"}]
# A method and a path in prose, in a call of a kit, or in a shell function of the tour.
_REQUEST = re.compile(
    r'\b(GET|POST|PUT|PATCH|DELETE|get|post)(?:",\s+f?["`]| "\$\w+" "?| )(/[\w/{}$.-]*[\w}])'
)
_QUOTED_PATH = re.compile(r'(?:["`]|\$API)(/[\w/{}$.-]*[\w}])')


def _read(file: Path) -> str:
    return file.read_text("utf-8").replace("{order}", "/department/orders/{order_id}")


def _normalise(path: str) -> str:
    return "/api/v1" + re.sub(r"\$?\{\w+\}|\$\w+", "{}", path.removeprefix("/api/v1"))


def _iter_requests(files: list[Path]) -> Iterator[tuple[str, str]]:
    for file in files:
        for method, path in _REQUEST.findall(_read(file)):
            yield f"{method.upper()} {_normalise(path)}", file.name


def test_the_public_api_stays_small() -> None:
    assert len(PUBLIC) <= 200


def test_every_request_of_a_guide_or_a_kit_is_public() -> None:
    requests = list(_iter_requests([*GUIDES, *KITS]))
    assert {"tour.md", "api.py", "index.mjs"} <= {name for _, name in requests}
    assert {request: file for request, file in requests if request not in PUBLIC} == {}


def test_no_guide_or_kit_names_the_path_of_a_private_route() -> None:
    everything = {each.split()[1] for each in parse_operations(openapi.describe_all_routes())}
    private = everything - {each.split()[1] for each in PUBLIC}
    named = {
        _normalise(path): file.name for file in (*GUIDES, *KITS) for path in _QUOTED_PATH.findall(_read(file))
    }
    assert {path: file for path, file in named.items() if path in private} == {}
