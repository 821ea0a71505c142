"""Prefetches the data that handlers declare, so that a batch needs one query per store."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from chassis.data.store import Store
from chassis.data.unit_of_work import UnitOfWork

Load = tuple[type[Store[Any, Any]], Callable[[Any], Any]]


def prefetch(uow: UnitOfWork, messages: Iterable[tuple[Sequence[Load], object]]) -> None:
    """Load the declared data of all messages at once. A key function returns a key, several keys, or None."""
    keys_by_store: dict[type[Store[Any, Any]], list[Any]] = defaultdict(list)
    for loads, message in messages:
        for store, key_of in loads:
            key = key_of(message)
            if isinstance(key, list | set | frozenset):
                keys_by_store[store].extend(key)
            elif key is not None:
                keys_by_store[store].append(key)
    for store, keys in keys_by_store.items():
        uow.store(store).prefetch(keys)
