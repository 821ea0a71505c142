"""Recurring problems 反复出现的问题: cases about one matter at one place.

Cases are grouped by place first: comparing all pairs is too slow, and groups by matter alone would only
repeat the categories. A matter without a place is therefore not found. Within a place, average linkage keeps
a letter about two matters from chaining both together.

A referral to the joint conference is no agenda item of governance, since deciding such an item reopens or
closes a single case.
"""
