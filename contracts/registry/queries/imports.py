"""Queries about background imports of long files."""

from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import Meta

from contracts.registry.queries.base import RegistryQuery
from contracts.registry.views.import_previews import PreviewList
from contracts.registry.views.import_undo import RecentImports
from contracts.registry.views.imports import ImportFile, ImportKey, ImportSample, ImportView
from contracts.registry.views.people import ImportKind


class GetImportKey(RegistryQuery[ImportKey]):
    """The public key with which to encrypt a file for import."""

    method: ClassVar[str] = "import_key"


class GetImportSample(RegistryQuery[ImportSample]):
    """The template workbook for an import."""

    method: ClassVar[str] = "import_sample"
    kind: ImportKind


class GetImport(RegistryQuery[ImportView]):
    """The progress of one of your imports, the faults in its rows, and a page of its preview."""

    method: ClassVar[str] = "get_import"
    import_id: UUID
    rows: PreviewList | None = None
    offset: Annotated[int, Meta(ge=0, le=1_000_000)] | None = None


class GetImportFile(RegistryQuery[ImportFile]):
    """The result of one of your imports, encrypted for the public key `reader`."""

    method: ClassVar[str] = "import_file"
    import_id: UUID
    reader: bytes


class ListImports(RegistryQuery[RecentImports]):
    """The imports that changed your community's register, newest first, and who has undone them.

    With `import_id`, only that import is returned, with a preview of its undoing. `before` continues the list
    after the import with that id.
    """

    method: ClassVar[str] = "list_imports"
    import_id: UUID | None = None
    before: UUID | None = None
