"""The bulletin 通报 as files: a Word document from a template, and a workbook."""
