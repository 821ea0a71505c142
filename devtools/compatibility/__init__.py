"""Checks that programs written against a released version still work.

`python -m devtools.compatibility` records the baseline of a release; the unit tests compare the code with
each baseline.
"""
