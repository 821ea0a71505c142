"""Whether a program written against a released version goes on working.

`python -m devtools.compatibility` keeps what a release promises; the unit tests compare the code with each.
"""
