"""In-memory caches for the results of service queries."""
