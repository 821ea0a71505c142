"""The shared contracts: messages, the topology of the bus and error codes. Imports nothing of ours."""
