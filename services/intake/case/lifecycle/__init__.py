"""The table of states and steps, with its guards, permissions and time limits."""
