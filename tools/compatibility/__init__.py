"""Checks that programs written against the last release still work.

`python -m tools.compatibility` records the baseline of a release; the unit tests compare the code with
the newest one.
"""
