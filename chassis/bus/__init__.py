"""The message bus: broker connections, publishing, batch consumers and the RPC wire format."""
