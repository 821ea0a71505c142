"""Decides which rows of the city's file are new, changed or returned tickets."""
