"""Volunteers 志愿者: teams, their tasks, which are a kind of commitment, and their hours."""
