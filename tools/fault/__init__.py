"""`./qiaotou fault`: kills, disconnects and poisons parts of a cell under load, and checks the result."""
