"""Routes of dispatch: work orders and the responsibility matrix."""
