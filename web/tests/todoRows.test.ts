import { expect, test } from 'vitest'
import type { MeetingView } from '../src/api/types'
import { findMeeting } from '../src/desk/conference/state'
import { pageOf } from '../src/desk/inbox/kinds'
import { dueOf, factsOf, groupOf, titleOf } from '../src/desk/inbox/rows'
import { categories } from '../src/session/session'
import { todo } from './todos'

const NOW = Date.parse('2026-01-20T09:00:00+08:00')

test.each([
  ['2026-01-21T00:00:00+08:00', 'today', '今天'],
  ['2026-01-22T00:00:00+08:00', 'later', '明天'],
  ['2026-01-24T00:00:00+08:00', 'later', '1月23日'],
  ['2026-01-24T09:00:00+08:00', 'later', '1月24日'],
])('a due time of %s belongs to the day that it ends', (due_at, group, text) => {
  const row = todo('a', 'task', { due_at })
  expect([groupOf(row, NOW), dueOf(row, NOW)!.text]).toEqual([group, expect.stringContaining(text)])
})

test("a follow-up has its procedure's name", () => {
  categories.value = [{ code: 'd', procedure: 'dispute' }] as typeof categories.value
  expect(factsOf(todo('a', 'check', { category: 'd' }), {})).toEqual(['回访当事人'])
  expect(factsOf(todo('a', 'check'), {})).toEqual(['核查'])
})

test('an update to the register names its kind and its door', () => {
  const row = todo('a', 'register_update', { title: '', change: 'move_in', address: '11号楼5单元502' })
  expect([titleOf(row, {}), ...factsOf(row, {})]).toEqual(['迁入 · 11号楼5单元502', '居民变动'])
})

test('a case leads to the open meeting that has it', () => {
  const items = [{ case_id: 'c' }]
  const meetings = [
    { meeting_id: 'earlier', closed_at: '2026-01-02T01:00:00Z', items },
    { meeting_id: 'next', closed_at: null, items },
  ] as unknown as MeetingView[]
  const [, id] = pageOf(todo('c', 'conference')).split('#')
  expect(findMeeting(meetings, id!)?.meeting_id).toBe('next')
})
