"""The versions of RabbitMQ that a cell runs on."""

import re

from ops.errors import OperatorError

OLDEST, FIRST_UNKNOWN = (3, 10, 0), (5, 0, 0)
# They crash on importing topic permissions, without which departments could write under each other's names.
CRASHING = ((4, 0, 0), (4, 1, 4))


def check_version(version: str) -> None:
    """Check that a RabbitMQ version, such as `3.10.8`, is supported. Raises: OperatorError."""
    number = tuple(int(part) for part in re.findall(r"\d+", version)[:3])
    if not OLDEST <= number < FIRST_UNKNOWN:
        reason = "is not supported"
    elif CRASHING[0] <= number < CRASHING[1]:
        reason = "crashes on importing topic permissions"
    else:
        return
    raise OperatorError(f"RabbitMQ {version} {reason}. Use 3.10 to 3.13, or 4.1.4 or later.")
