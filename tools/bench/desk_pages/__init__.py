"""The benchmark of 待办, the search and the pages of households."""
