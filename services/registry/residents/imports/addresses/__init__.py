"""Finds the homes that the rows of a file name by address, and adds those that are missing."""
