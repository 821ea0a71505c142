"""Tests of one process's code with real threads, sockets, files or subprocesses, but without servers."""

from tests.unit.conftest import pytest_collection_finish  # noqa: F401 - also loads the settings of hypothesis
