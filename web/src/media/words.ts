import { bilingual } from '../words/words'

const zh = {
  pictureMissing: '照片没能打开，联网后再看',
}

const en: typeof zh = {
  pictureMissing: 'This photo did not load. Try again with a network',
}

export const t = bilingual(zh, en)
