import { hasRole } from '../../../session/session'
import { bilingual } from '../../../words/words'

const zh = {
  search: '搜索',
  forPeople: '搜索姓名、电话、住址、案件',
  forCalls: '搜索编号、12345工单号、内容或电话',
  forCases: '搜索编号、内容或地点',
}

const en: typeof zh = {
  search: 'Search',
  forPeople: 'Search names, phones, addresses, cases',
  forCalls: 'Search numbers, 12345 tickets, words or phones',
  forCases: 'Search numbers, words or places',
}

/** The texts of the search field, which every desk page loads. */
export const t = bilingual(zh, en)

export const maySearchPeople = (): boolean => ['clerk', 'committee', 'grid_worker'].some(hasRole)
/** The district's staff find no residents, and homes only in a community that they choose. */
export const mustChooseCommunity = (): boolean => !maySearchPeople() && ['dispatcher', 'inspector'].some(hasRole)

/** Return what this user can search for, as a placeholder. */
export const describeReach = (): string =>
  maySearchPeople() ? t.forPeople : hasRole('hotline') ? t.forCalls : t.forCases
