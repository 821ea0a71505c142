import { bilingual } from '../words/words'

const zh = {
  wholeGroup: '整个分类',
  streetOffice: '事发地街道办事处',
  choose: '请选择',
}

const en: typeof zh = {
  wholeGroup: 'The whole group',
  streetOffice: 'The street office of the place',
  choose: 'Choose',
}

export const t = bilingual(zh, en)
