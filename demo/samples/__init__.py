"""Loads the cases that a new demo cell begins with."""
