"""What developers use and a district does not: the test runner, generators, benchmarks and fault runs."""
