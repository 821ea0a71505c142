"""The answers to queries about cases: one case, a page of them, and to-dos."""
