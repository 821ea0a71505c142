"""Search in Chinese: the terms and tags of a case, and the similarity of two reports. Pure."""
