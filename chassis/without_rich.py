"""Imports structlog without rich, which costs 4 MB per process and is only used for coloured output.

Import this module before any module that logs.
"""

import sys

if "rich" not in sys.modules:
    # None makes an import fail, and structlog then does without.
    sys.modules["rich"] = None  # type: ignore[assignment]
    try:
        import structlog  # noqa: F401
    finally:
        del sys.modules["rich"]
