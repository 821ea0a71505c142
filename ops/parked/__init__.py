"""Messages that wait for the operator: parked messages and the dead letters of departments."""
