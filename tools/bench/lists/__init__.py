"""The benchmark of lists and searches, with the questions that it asks."""
