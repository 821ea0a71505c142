"""The commands of governance, by subject."""
