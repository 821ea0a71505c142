import { expect, test } from 'vitest'
import { h } from 'vue'
import type { TriageItem } from '../src/api/types'
import QueueList from '../src/desk/triage/QueueList.vue'
import { buildRows, type Task } from '../src/desk/triage/rows'
import { provideTriage } from '../src/desk/triage/state'
import { show } from './committeeDesk'
import { waitFor } from './waiting'

const report = (id: string, danger = false) => ({ case_id: id, danger, version: 1, excerpt: id }) as TriageItem
const task = (kind: Task['kind'], caseId = 'x'): Task => ({ kind, caseId, title: '', detail: '' })

test('dangers come first, then recordings and blocked work, and open questions last', () => {
  const reports = [report('first'), report('second'), report('failed'), report('fire', true)]
  const tasks = [task('question'), task('visit'), task('overdue'), task('redaction'), task('unheard')]
  const keys = buildRows(reports, tasks, id => id === 'failed').map(row => row.key)
  expect(keys.join()).toBe('fire,failed,unheard x,redaction x,overdue x,first,second,visit x,question x')
})

test('a report with a recording moves up, and nothing is listed twice', () => {
  const tasks = [task('unheard', 'spoken'), task('erasure'), task('erasure')]
  const rows = buildRows([report('typed'), report('spoken')], tasks, () => false)
  expect(rows.map(row => row.key)).toEqual(['spoken', 'erasure x', 'typed'])
})

test('an unsigned danger tops the queue without replacing the open report, and no decision applies to it', async () => {
  const orders = [false, true].map(danger => ({
    order_id: `${danger}`,
    case_id: `${danger}`,
    state: 'offered',
    department: 'CGJ',
    danger,
  }))
  let triage!: ReturnType<typeof provideTriage>
  function setup() {
    triage = provideTriage()
    return () => h(QueueList, { keepsPageScroll: false })
  }
  const { page } = show(
    { setup },
    {},
    {
      '/desks/triage?order=due&limit=25': { items: [report('lamp')] },
      '/orders?waiting=signature&order=due&limit=10': { items: orders },
    },
  )
  const dangerLabels = () => [...page.querySelectorAll('li')].map(row => row.textContent.includes('危及人身'))
  await waitFor(() => expect(dangerLabels()).toEqual([true, false, false]))
  expect(triage.queue.currentRow?.key).toBe('lamp')
  triage.selection.toggleAll()
  triage.queue.move(-1)
  expect(triage.decisions.targets).toEqual([])
})
