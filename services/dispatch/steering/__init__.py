"""Urging 催办, supervision 督办, and the work inside a department. None of it changes an order's state."""
