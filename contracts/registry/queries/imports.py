"""Queries about background imports of long files."""

from typing import ClassVar
from uuid import UUID

from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.imports import ImportFile, ImportKey, ImportSample, ImportView
from contracts.registry.views.people import ImportKind


class GetImportKey(RegistryQuery[ImportKey]):
    """The public key for which a file is encrypted."""

    method: ClassVar[str] = "import_key"


class GetImportSample(RegistryQuery[ImportSample]):
    """The workbook with which an import begins."""

    method: ClassVar[str] = "import_sample"
    kind: ImportKind


class GetImport(RegistryQuery[ImportView]):
    """How far one of your imports is, and what was wrong with its rows."""

    method: ClassVar[str] = "get_import"
    import_id: UUID


class GetImportFile(RegistryQuery[ImportFile]):
    """The result of one of your imports, encrypted for the public key `reader`."""

    method: ClassVar[str] = "import_file"
    import_id: UUID
    reader: bytes
