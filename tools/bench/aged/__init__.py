"""The benchmark of a cell that is ten years old."""
