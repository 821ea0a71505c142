"""`python -m gateway.openapi` writes the OpenAPI document to `docs/api/openapi.json`.

With `--check` it only checks that the file is current.
"""

import sys
from pathlib import Path

from gateway.routing.document import render_json
from gateway.wsgi import describe_only

__all__ = ["PATH", "main", "render_json"]

PATH = Path(__file__).parents[1] / "docs" / "api" / "openapi.json"


def main(arguments: list[str]) -> int:
    """Write the document, or check it; return the exit code."""
    made = render_json(describe_only())
    if "--check" in arguments:
        return 0 if PATH.is_file() and PATH.read_bytes() == made else 1
    PATH.parent.mkdir(parents=True, exist_ok=True)
    PATH.write_bytes(made)
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
