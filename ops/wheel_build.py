"""The step of setuptools that collects the wheel's files, which pyproject.toml lists."""

import shutil

from setuptools.command.build_py import build_py


class CollectFiles(build_py):  # type: ignore[misc]
    """Collects the listed files and no others."""

    def run(self) -> None:
        """Build in an empty folder; setuptools would keep old files, such as a deleted migration."""
        shutil.rmtree(self.build_lib, ignore_errors=True)
        super().run()

    def find_package_modules(self, _package: str, _folder: str) -> list[tuple[str, str, str]]:
        """Leave out scripts that lie at the top of the checkout."""
        return []
