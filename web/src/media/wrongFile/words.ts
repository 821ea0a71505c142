import { bilingual } from '../../words/words'

const zh = {
  kinds: {
    empty: '是空文件',
    pdf: '是PDF文件',
    office: '是Word、Excel等文档',
    archive: '是压缩包',
    webPage: '是网页',
    video: '是这里打不开的录像格式',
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
    office: 'is an office document',
    archive: 'is a compressed archive',
    webPage: 'is a web page',
    video: 'is a video in a format that cannot be opened here',
    sound: 'is a sound recording',
    picture: 'is a picture in a format that cannot be opened here',
    unknown: 'is not a photo, or is damaged',
  },
  refused: (name, kind) => `“${name}” ${kind}, and was not added. Take a photo or a screenshot instead.`,
}

/** The texts about a file that was chosen by mistake. */
export const t = bilingual(zh, en)
