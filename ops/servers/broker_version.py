"""The versions of RabbitMQ that a cell runs on."""

import re

from ops.errors import OperatorError

OLDEST, FIRST_UNKNOWN = (3, 10, 0), (5, 0, 0)


def parse_version(version: str) -> tuple[int, ...]:
    """Return the numbers of a version such as `3.10.8`."""
    return tuple(int(part) for part in re.findall(r"\d+", version)[:3])


def check_version(version: str) -> None:
    """Check that a RabbitMQ version is supported. Raises: OperatorError."""
    if not OLDEST <= parse_version(version) < FIRST_UNKNOWN:
        raise OperatorError(f"RabbitMQ {version} is not supported. Use 3.10 to 4.x.")


def imports_topic_permissions(version: str) -> bool:
    """Return whether definitions may contain topic permissions: 4.0 to 4.1.3 crash on importing them."""
    return not (4, 0, 0) <= parse_version(version) < (4, 1, 4)


def opens_data(version: str, feature_flags: str) -> bool:
    """Return whether a version can open a node's data.

    4.0 to 4.2 need the feature flags of 3.13, and later ones those of the minor version before them.
    """
    numbers = parse_version(version)
    if numbers >= (4, 3):
        return f"rabbitmq_4.{numbers[1] - 1}.0" in feature_flags
    return numbers < (4,) or bool(re.search("message_containers|rabbitmq_4", feature_flags))
