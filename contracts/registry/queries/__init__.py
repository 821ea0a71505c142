"""The queries of registry, by subject."""
