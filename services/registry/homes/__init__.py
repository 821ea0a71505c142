"""The pages of a person, a household and a building."""
