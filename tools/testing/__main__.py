"""`./qiaotou check` and `test`: `python -m tools.testing check`, or `test` with the options as JSON."""

import sys
from collections.abc import Sequence

import msgspec

from ops.commands.common import interrupt_on_sigterm
from ops.errors import OperatorError
from ops.runtime.display import Display
from tools.testing import checks, suite
from tools.testing.parts import Size


class Options(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The command line of `./qiaotou test`."""

    ci: bool = False
    everything: bool = False
    release: bool = False
    parts: tuple[str, ...] = ()
    list_only: bool = False
    arguments: tuple[str, ...] = ()

    def names(self) -> list[str]:
        """Return the checks and parts to run. Raises: OperatorError."""
        known = suite.list_names(set(Size))
        if unknown := set(self.parts) - set(known):
            raise OperatorError(f"No part is called {min(unknown)}. Choose from: {', '.join(known)}.")
        sizes = set()
        if self.ci or self.everything:
            sizes |= {Size.QUICK, Size.CI}
        if self.everything:
            sizes.add(Size.ALL)
        if self.release:
            sizes.add(Size.RELEASE)
        return [*suite.list_names(sizes), *self.parts] or suite.list_names([Size.QUICK])


def main(verb: str, arguments: Sequence[str]) -> int:
    """Run checks or tests and return the exit code."""
    display = Display()
    interrupt_on_sigterm()
    try:
        if verb == "check":
            return checks.check(display)
        return _test(msgspec.json.decode(arguments[0], type=Options), display)
    except OperatorError as error:
        display.error(str(error))
    except KeyboardInterrupt:
        display.error("Interrupted.")
    return 1


def _test(options: Options, display: Display) -> int:
    if options.list_only:
        display.print("\n".join(options.names()))
        return 0
    if options.arguments:
        return suite.run_selection(display, options.arguments)
    return suite.run(display, options.names())


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
