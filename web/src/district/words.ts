import { bilingual } from '../words/words'

const zh = {
  noCategory: '未分类',
  wholeDistrict: '全区',
  unknownPlace: '地点不明',
}

const en: typeof zh = {
  noCategory: 'Not classified',
  wholeDistrict: 'Whole district',
  unknownPlace: 'Place unknown',
}

export const t = bilingual(zh, en)
