import { bilingual } from '../words/words'

const zh = {
  noCategory: '未分类',
}

const en: typeof zh = {
  noCategory: 'Not classified',
}

export const t = bilingual(zh, en)
