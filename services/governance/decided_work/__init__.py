"""Decided work 交办事项: the cases that decisions give rise to, tracked until they are done."""
