"""Messages that departments send over the bus, and the answers to them."""
