"""The six-step loop of a case. Other features attach to its `hooks.py`, so it names none of them."""
