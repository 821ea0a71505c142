"""The register of residents: persons, property, rolls and imports."""
