"""Tests of one process's code with real threads, sockets, files or subprocesses, but without servers."""

import tests.unit.conftest  # noqa: F401 - loads the settings of hypothesis
