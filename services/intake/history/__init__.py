"""The cases in the history of a person, a household or a building."""
