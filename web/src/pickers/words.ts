import { bilingual } from '../words/words'

const zh = {
  wholeGroup: '整个分类',
  streetOffice: '事发地街道办事处',
  choose: '请选择',
  placeHow: '输入镇街、村（社区）或小区的名称',
  found: '文中提到',
  namesake: '同名的村（社区）',
  streetAlone: '不具体到村（社区）',
  noSinglePlace: '不限于一地',
  leadFillsIn: '可先派单，由承办单位补填',
}

const en: typeof zh = {
  wholeGroup: 'The whole group',
  streetOffice: 'The street office of the place',
  choose: 'Choose',
  placeHow: 'Type a street, a village, a community or an estate',
  found: 'Named in the report',
  namesake: 'Has the same name',
  streetAlone: 'No particular village or community',
  noSinglePlace: 'Not limited to one place',
  leadFillsIn: 'The lead can fill it in later',
}

export const t = bilingual(zh, en)
