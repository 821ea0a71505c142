"""Recurring problems 反复出现的问题: cases about one matter at one place."""
