"""The steps of a case. Each returns the new case and its events. Pure."""
