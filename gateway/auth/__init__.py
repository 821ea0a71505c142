"""Sessions, the access rules of routes, and rate limits."""
