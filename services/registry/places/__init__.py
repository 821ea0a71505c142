"""The district's structure: places, departments, categories, outlines and the calendar."""
