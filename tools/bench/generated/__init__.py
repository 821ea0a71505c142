"""Generated cases, orders and messages that fill a cell before a measurement."""
