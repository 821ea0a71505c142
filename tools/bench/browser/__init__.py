"""The parts of the benchmarks that use Chromium; driving it needs the packages for development."""
