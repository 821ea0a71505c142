import { t } from './words'

const HEAD_BYTES = 64
/** How the photos and videos begin that the system takes: `gateway/media/inspection.py` has the last word. */
const TAKEN = /^(\xff\xd8\xff|\x89PNG|RIFF.{4}WEBP|.{4}ftyp(iso|mp4|avc1|M4V|qt|3g|hei[cx]|mif1)|.E\xdf\xa3.*webm)/s
const MISTAKEN: [RegExp, keyof typeof t.kinds][] = [
  [/^$/, 'empty'],
  [/^%PDF-/, 'pdf'],
  [/^(PK.*\[Content_Types\]|\xd0\xcf)/s, 'office'],
  [/^(PK|Rar!|7z)/, 'archive'],
  [/^\s*<(!doctype html|html)/i, 'webPage'],
  [/^(RIFF.{4}AVI|FLV|.E\xdf\xa3)/s, 'video'],
  [/^(ID3|#!AMR|.{4}ftypM4A|RIFF.{4}WAVE)/s, 'sound'],
  [/^(GIF8|II\*|MM.\*|.{4}ftypavi)/s, 'picture'],
]

/** Return why the system would refuse a file that this device cannot show, or nothing if it would take it. */
export async function refusalOf(file: File, takesPdf: boolean): Promise<string> {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()))
  const kind = MISTAKEN.find(([start]) => start.test(head))?.[1] ?? 'unknown'
  return TAKEN.test(head) || (takesPdf && kind === 'pdf') ? '' : t.refused(file.name, t.kinds[kind])
}
