"""`python -m devtools check|test[-all][-extended] [ARGUMENTS]`: `./qiaotou check` and `test`."""

import sys
from collections.abc import Sequence

from devtools import checks, suite
from ops.commands.common import interrupt_on_sigterm
from ops.errors import OperatorError
from ops.runtime.display import Display


def main(verb: str, arguments: Sequence[str]) -> int:
    """Run checks or tests and return the exit code."""
    display = Display()
    interrupt_on_sigterm()
    try:
        if verb == "check":
            return checks.check(display)
        return suite.run(
            display, arguments=arguments, everything="-all" in verb, extended="-extended" in verb
        )
    except OperatorError as error:
        display.error(str(error))
    except KeyboardInterrupt:
        display.error("Interrupted.")
    return 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
