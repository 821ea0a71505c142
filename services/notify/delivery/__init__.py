"""External delivery of messages: what to send, to whom and when. Registry does the sending."""
