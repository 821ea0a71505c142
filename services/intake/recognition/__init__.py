"""The rules and the model that recognise a danger to life in a text."""
