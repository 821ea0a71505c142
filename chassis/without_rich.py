"""Imports structlog without rich, which it would load for colours that no log has: 4 MB in each process.

A process imports this before anything that logs.
"""

import sys

if "rich" not in sys.modules:
    # None makes an import fail, and structlog then does without.
    sys.modules["rich"] = None  # type: ignore[assignment]
    try:
        import structlog  # noqa: F401
    finally:
        del sys.modules["rich"]
