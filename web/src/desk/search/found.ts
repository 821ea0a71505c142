import type { CasePage, OrderPage } from '../../api/types'
import { now } from '../../api/time'
import { stateInList } from '../../case/state'
import { may } from '../../shell/session'
import { inOneLanguage } from '../../words/title'
import { caseTitle } from '../../words/title'
import { named, words } from '../../words/words'

/** What a search finds: something that opens a page. */
export interface Found {
  id: string
  to: string
  title: string
  note: string
  state: string
  isLate: boolean
  at: string
}

/** Officers search the orders of their department, everybody else the cases that they may see. */
interface Source {
  /** The name under which filters of this list are saved. */
  list: 'cases' | 'department_orders'
  path: '/cases' | '/department/orders'
  /** The parameter for a community that has ended: its cases are found wherever they have gone. */
  ended: 'ever_in' | 'community'
  states: () => Record<string, string>
  /** The list can be restricted to a period. */
  hasPeriod: boolean
  foundIn: (page: CasePage | OrderPage) => Found[]
}

const isLate = (due: string | null | undefined): boolean => !!due && Date.parse(due) < now()
const noteOf = (...parts: (string | null | undefined)[]): string => parts.filter(Boolean).join(' · ')

const CASES: Source = {
  list: 'cases',
  path: '/cases',
  ended: 'ever_in',
  states: () => words.states,
  hasPeriod: true,
  foundIn: page =>
    (page as CasePage).items.map(each => ({
      id: each.case_id,
      to: `/cases/${each.case_id}`,
      title: caseTitle(each.excerpt, each.category),
      note: noteOf(each.number, each.address || named(page.names, each.grid), named(page.names, each.category)),
      state: stateInList(each),
      isLate: isLate(each.due_at),
      at: each.reported_at,
    })),
}

const ORDERS: Source = {
  list: 'department_orders',
  path: '/department/orders',
  ended: 'community',
  states: () => words.orderStates,
  hasPeriod: false,
  foundIn: page =>
    (page as OrderPage).items.map(each => ({
      id: each.order_id,
      to: `/desk/orders#${each.order_id}`,
      title: inOneLanguage(each.excerpt ?? '') || named(page.names, each.category),
      note: noteOf(each.number, named(page.names, each.grid), named(page.names, each.category)),
      state: words.orderStates[each.state] ?? each.state,
      isLate: isLate(each.due_at),
      at: each.offered_at,
    })),
}

export const source = (): Source => (may('department') ? ORDERS : CASES)
