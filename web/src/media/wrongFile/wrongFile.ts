import { t } from './words'

const HEAD_BYTES = 64
/** Mirrors the server's check in `gateway/media/inspection.py`. */
const ACCEPTED_SIGNATURES =
  /^(\xff\xd8\xff|\x89PNG|RIFF.{4}WEBP|.{4}ftyp(iso|mp4|avc1|M4V|qt|3g|hei[cx]|mif1)|.E\xdf\xa3.*webm)/s
const REFUSED_SIGNATURES: [RegExp, keyof typeof t.kinds][] = [
  [/^$/, 'empty'],
  [/^%PDF-/, 'pdf'],
  [/^(PK.*\[Content_Types\]|\xd0\xcf)/s, 'office'],
  [/^(PK|Rar!|7z)/, 'archive'],
  [/^\s*<(!doctype html|html)/i, 'webPage'],
  [/^(RIFF.{4}AVI|FLV|.E\xdf\xa3)/s, 'video'],
  [/^(ID3|#!AMR|.{4}ftypM4A|RIFF.{4}WAVE)/s, 'sound'],
  [/^(GIF8|II\*|MM.\*|.{4}ftypavi)/s, 'picture'],
]

/** Return why the server would refuse a file, or an empty string if it would accept it. */
export async function checkFileType(file: File, takesDocuments: boolean): Promise<string> {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()))
  const kind = REFUSED_SIGNATURES.find(([start]) => start.test(head))?.[1] ?? 'unknown'
  // Only the server can tell Word files from others in the same container.
  const mayBeWord = /^(PK|\xd0\xcf)/.test(head) && /\.(docx?|wps)$/i.test(file.name)
  const isDocument = kind === 'pdf' || mayBeWord
  const isAccepted = ACCEPTED_SIGNATURES.test(head) || (takesDocuments && isDocument)
  return isAccepted ? '' : t.refused(file.name, t.kinds[kind])
}
