"""Files of reference data that are checked and loaded in the background."""
