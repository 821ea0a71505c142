"""Erasure of words and files from cases: after a deletion, a removal, or a decision of two people."""
