"""Co-building agreements with local units; their promises are commitments."""
