import { api } from '../../api/client'
import { readPages } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { CentreSupervision, OrderPage } from '../../api/types'
import { dutyUnitCode } from '../../case/steering/dutyUnit'
import { named, words } from '../../words/words'
import { t as caseWords } from '../cases/words'
import { exportTable, type Cell } from '../workbook'
import { t } from './words'

const BATCH_SIZE = 500
const MAX_ORDERS = 100_000

/** Return the cases under supervision, the earliest date first. */
function listSupervisedCases({ items, names }: OrderPage, atCentre: CentreSupervision[]) {
  const centreRows = atCentre.map(each => ({
    ...each,
    unit: '',
    state: t.atCentre,
    progress: each.entries.filter(entry => !entry.due_on).pop()?.text,
  }))
  const orderRows = items.flatMap(({ supervision, ...order }) =>
    supervision && !atCentre.some(each => each.case_id === order.case_id)
      ? {
          ...supervision,
          case_id: order.case_id,
          number: order.number,
          unit: named(names, dutyUnitCode(order.department, order.community)),
          state: words.orderStates[order.state],
          progress: order.parts?.flatMap(each => each.progress ?? []).join('\n'),
        }
      : [],
  )
  return [...centreRows, ...orderRows].sort((a, b) => a.due_on.localeCompare(b.due_on))
}

/** Save all cases under supervision as an .xlsx file. Throws: Problem, Unreachable. */
export async function exportSupervised(): Promise<void> {
  const [orders, atCentre] = await Promise.all([
    readPages(url('/orders', { supervised: true, limit: MAX_ORDERS })),
    api.get('/centre-supervisions'),
  ])
  const remaining = listSupervisedCases(orders, atCentre.items)
  const rows: Cell[][] = []
  while (remaining.length) {
    const batch = remaining.splice(0, BATCH_SIZE)
    const { items } = await api.post('/cases/table/rows', { case_ids: batch.map(each => each.case_id) })
    // Files get passed around, so they never contain confidential text.
    const texts = new Map(items.map(row => [row.case_id, row.confidential ? caseWords.notExported : row.text]))
    rows.push(
      ...batch.map(({ case_id: id, number, unit, state, text, instructed_by, due_on: day, progress }) => [
        number,
        texts.get(id),
        unit,
        state,
        instructed_by,
        text,
        day,
        progress,
      ]),
    )
  }
  await exportTable(t.supervisedList, [...t.columns], rows)
}
