"""Ready-made replies 常用语: reusable texts for staff."""
