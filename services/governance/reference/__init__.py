"""A mirror of the registry data that decisions refer to: departments, places and categories."""
