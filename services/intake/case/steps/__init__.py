"""The steps of a case, as pure functions.

A module's `DECISIONS` maps commands to the steps that need only the case, the command and the caller.
`handlers/loop.py` finds them, and loads and saves the case for them.
"""
