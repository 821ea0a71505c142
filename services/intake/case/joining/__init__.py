"""Merges a report into the main case of an open incident, in the transaction that saves the report."""
