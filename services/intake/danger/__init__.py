"""Danger to life: the rules by which the words of a report are recognised as one."""
