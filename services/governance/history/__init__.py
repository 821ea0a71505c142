"""The decisions in the history of a building."""
