"""Rolls 名册: the electors of a vote, supplied by registry, then verified and frozen."""
