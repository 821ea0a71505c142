"""The commands and queries of ballot boxes, and who may send them."""
