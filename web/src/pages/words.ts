import { bilingual } from '../words/words'

const zh = {
  noCases: '这里没有案件。',
  allStates: '全部',
}

const en: typeof zh = {
  noCases: 'No case here.',
  allStates: 'All',
}

/** The texts of the staff's list of cases on a phone. */
export const t = bilingual(zh, en)
