"""The steps of a case, as pure functions that return the new case and its events."""
