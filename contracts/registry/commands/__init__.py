"""The commands of registry, by subject."""
