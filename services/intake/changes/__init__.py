"""Applies deaths, moves and changes of staff to the cases that they concern."""
