"""Moves, and the facts that they outdate."""
