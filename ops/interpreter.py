"""Checks whether a Python interpreter suits Qiaotou. `./qiaotou` runs this with old versions too."""

import sys
import sysconfig

OLDEST, NEWEST = (3, 14), (3, 15)


def is_supported() -> bool:
    """Return whether this Python version is one that the tests cover."""
    return OLDEST <= sys.version_info[:2] <= NEWEST


def is_optimized() -> bool:
    """Return whether this Python was built with profile-guided optimization, as in distributions."""
    options = sysconfig.get_config_var("CONFIG_ARGS") or ""
    return sys.base_prefix == "/usr" or "--enable-optimizations" in options


if __name__ == "__main__":
    if not is_supported():
        sys.exit(1)
    print("optimized" if is_optimized() else "plain")
