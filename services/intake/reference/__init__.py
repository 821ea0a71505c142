"""A mirror of the registry data that cases need: places, categories, departments and the calendar."""
