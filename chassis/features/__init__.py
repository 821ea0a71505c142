"""What a `feature.py` needs to declare its part of a service."""

from chassis.features.feature import Feature
from chassis.features.hooks import Hook
from chassis.features.matters import Matter, NoOpenMatters
from chassis.features.tables import NAMES_STAFF, ONLY_IDS, erased, impersonal, kept
from chassis.features.tasks import NO_DEADLINE, AfterChanges, Every, ReplyQueues, WhenDue
from chassis.features.todos import ListedTodos, SelectedTodos

__all__ = [
    "NAMES_STAFF",
    "NO_DEADLINE",
    "ONLY_IDS",
    "AfterChanges",
    "Every",
    "Feature",
    "Hook",
    "ListedTodos",
    "Matter",
    "NoOpenMatters",
    "ReplyQueues",
    "SelectedTodos",
    "WhenDue",
    "erased",
    "impersonal",
    "kept",
]
