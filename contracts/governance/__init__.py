"""The commands, queries, views and events of governance."""
