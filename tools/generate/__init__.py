"""Writes the pages and files that follow from the code."""
