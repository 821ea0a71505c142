"""Chinese text search: the index keys of a case, and the similarity of two reports. Pure."""
