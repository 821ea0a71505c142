"""Tools for developers: checks, the test runner and generators. An installed product needs none of them."""
