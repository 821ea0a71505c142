import { bilingual } from '../words/words'

const zh = {
  kinds: {
    empty: '是空文件',
    pdf: '是PDF文件',
    office: '是Word、Excel等文档或压缩包',
    sound: '是录音',
    picture: '是这里打不开的图片格式',
    unknown: '不是照片，或者已经损坏',
  },
  refused: (name: string, kind: string): string => `“${name}”${kind}，没有添加。请重新拍照，或截图后再选。`,
}

const en: typeof zh = {
  kinds: {
    empty: 'is empty',
    pdf: 'is a PDF file',
    office: 'is an office document or an archive',
    sound: 'is a sound recording',
    picture: 'is a picture in a format that cannot be opened here',
    unknown: 'is not a photo, or is damaged',
  },
  refused: (name, kind) => `“${name}” ${kind}, and was not added. Take a photo or a screenshot instead.`,
}

const t = bilingual(zh, en)

const HEAD_BYTES = 64
/** How the photos and videos begin that the system takes: `gateway/media/inspection.py` has the last word. */
const TAKEN = /^(\xff\xd8\xff|\x89PNG|RIFF.{4}WEBP|.{4}ftyp(iso|mp4|avc1|M4V|qt|3g|hei[cx]|mif1)|.E\xdf\xa3.*webm)/s
const MISTAKEN: [RegExp, keyof typeof zh.kinds][] = [
  [/^$/, 'empty'],
  [/^%PDF-/, 'pdf'],
  [/^(PK|\xd0\xcf|Rar!|7z)/, 'office'],
  [/^(ID3|#!AMR|.{4}ftypM4A|RIFF.{4}WAVE)/s, 'sound'],
  [/^(GIF8|II\*|MM.\*|.{4}ftypavi)/s, 'picture'],
]

/** Return why the system would refuse a file that this device cannot show, or nothing if it would take it. */
export async function refusalOf(file: File, takesPdf: boolean): Promise<string> {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()))
  const kind = MISTAKEN.find(([start]) => start.test(head))?.[1] ?? 'unknown'
  return TAKEN.test(head) || (takesPdf && kind === 'pdf') ? '' : t.refused(file.name, t.kinds[kind])
}
