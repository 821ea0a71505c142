"""The rolls that governance requests: who is entitled at a place on a given day."""
