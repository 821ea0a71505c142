"""Messages that notify wants sent. Registry has the phones and addresses, and tells nobody."""
