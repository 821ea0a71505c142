import { readPages } from '../../api/answers'
import { api, save } from '../../api/client'
import { url } from '../../api/routes'
import { localDay } from '../../api/time'
import type { CentreSupervision, OrderPage } from '../../api/types'
import { endOf, unitOf } from '../../case/steering/marks'
import { named, words } from '../../words/words'
import { Workbook, type Cell } from '../cases/workbook/workbook'
import { t } from './words'

const WIDTHS = [25, 50, 20, 14, 50, 17, 50]
const ALL = 100_000

/** Return a row for each case under supervision, the earliest date first. */
export function supervisedRows({ items, names }: OrderPage, atCentre: CentreSupervision[]): Cell[][] {
  const ofCentre = atCentre.map(each => ({
    ...each,
    unit: '',
    state: t.atCentre,
    progress: each.entries.filter(({ due_on: day }) => !day).pop()?.text,
  }))
  const ofOrders = items.flatMap(({ supervision, ...order }) =>
    supervision && !atCentre.some(each => each.case_id === order.case_id)
      ? {
          ...supervision,
          number: order.number,
          excerpt: order.excerpt || named(names, order.category),
          unit: named(names, unitOf(order.department, order.community)),
          state: words.orderStates[order.state],
          progress: order.parts?.flatMap(each => each.progress ?? []).join('\n'),
        }
      : [],
  )
  return [...ofCentre, ...ofOrders]
    .sort((one, other) => one.due_on.localeCompare(other.due_on))
    .map(each => [
      each.number,
      each.excerpt,
      each.unit,
      each.state,
      each.text,
      new Date(endOf(each.due_on)),
      each.progress,
    ])
}

/** Save all cases under supervision as an .xlsx file. Throws: Problem, Unreachable. */
export async function exportSupervised(): Promise<void> {
  const [orders, atCentre] = await Promise.all([
    readPages(url('/orders', { supervised: true, limit: ALL })),
    api.get('/centre-supervisions'),
  ])
  const workbook = new Workbook(t.columns.map((name, at) => ({ name, width: WIDTHS[at]! })))
  workbook.add(supervisedRows(orders, atCentre.items))
  save(await workbook.finish(), `${t.supervisedList}-${localDay(0)}.xlsx`)
}
