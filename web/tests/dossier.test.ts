import { expect, test } from 'vitest'
import type { DeadlineView, OrderView } from '../src/api/types'
import { describePunctuality } from '../src/case/dossier/dossier'
import Dossier from '../src/case/dossier/Dossier.vue'
import { openAs } from './pages'
import { AT, caseView } from './panes'

const day = (number: number) => `2026-03-${number}T08:00:00Z`
const deadlines = [
  { order_id: 'a', party: 'CGJ', due_at: day(10) },
  { order_id: 'a', party: 'CGJ', due_at: day(12) },
  { order_id: 'a', party: 'ZJJ', due_at: day(25) },
  { order_id: 'b', party: 'CGJ', due_at: day(25) },
] as DeadlineView[]

test.each([
  ['completed within its extension', { completed_at: day(12) }, '在最后确定的期限内办结'],
  ['completed late', { completed_at: day(15) }, '超期3天办结'],
  ['overdue', { due_at: day(12) }, '已超期8天，尚未办结'],
  ['not due yet', { order_id: 'b', due_at: day(25) }, ''],
  ['suspended', { due_at: null }, ''],
  ['returned', { due_at: day(12), ending: {} }, ''],
])('what a dossier says of an order that is %s', (_, fields, sentence) => {
  const order = { order_id: 'a', department: 'CGJ', ...fields } as OrderView
  expect(describePunctuality(order, { deadlines, at: day(20) })).toBe(sentence)
})

function readDossier(changes: object) {
  const empty = { lines: [], orders: [], deadlines: [], notes: [], files: [], seal: null, district: {} }
  const dossier = { ...empty, view: caseView(changes), names: { place: () => '' }, at: AT, by: '档案员' }
  return openAs('archivist', Dossier, { dossier }).page.textContent
}

test('a dossier says what is withheld and who has it, instead of denying that it exists', () => {
  const parts = { report: 'inspector', papers: 'clerk', result: 'inspector', score: 'inspector' }
  const text = readDossier({ text: '', withheld: true, withheld_parts: parts })
  expect(text).not.toMatch(/没有打分|没有佐证|没有内部备注/)
  expect(text).toMatch(/申请材料的照片：请向服务中心查阅.*评价：督查员可以导出/s)
})

test('a dossier says that there is none of what its maker may read', () => {
  expect(readDossier({ withheld_parts: { place: 'dispatcher' } })).toMatch(/没有打分.*没有内部备注.*没有佐证/s)
})
