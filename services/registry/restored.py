"""Removes the personal data of a restored backup whose key was destroyed.

Usage: `python -m services.registry.restored`. It prints how many people are nameless by it. Running this
again changes nothing.
"""

from chassis import log as logs
from chassis.config import Settings
from chassis.data.engine import Database
from services.registry.privacy.nameless import remove_unreadable

SOURCE = "registry"
# A statement may delete the diaries of a whole district.
_PATIENCE_S = 1800


def main() -> None:
    """Remove what is unreadable from the database named in the environment."""
    settings = Settings.from_env()
    logs.configure(settings.log_level, service=SOURCE)
    database = Database(settings.database_url, source=SOURCE, timeout_s=_PATIENCE_S)
    try:
        print(remove_unreadable(database))  # noqa: T201 - for `./qiaotou restore`
    finally:
        database.close()


if __name__ == "__main__":
    main()
