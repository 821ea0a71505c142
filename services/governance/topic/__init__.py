"""Topics 议题: matters that a resident raises for decision and others support by signing."""
