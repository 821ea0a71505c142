"""Aids for classifying a report: the dispatcher's desk, and possible duplicates."""
