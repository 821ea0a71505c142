import { expect, test } from 'vitest'
import { nextTick } from 'vue'
import MergedReports from '../src/case/MergedReports.vue'
import { typeInto } from './controls'
import { mount } from './pages'

function show(count: number) {
  const merged = Array.from({ length: count }, (_, at) => ({
    case_id: `${at}`,
    number: `N${100 + at}`,
    community: at === 30 ? 'other' : 'own',
    grid: 'grid',
    category: null,
    reported_at: '2026-03-02T01:00:00Z',
    excerpt: at === 20 ? '路灯不亮' : '水管爆裂',
  }))
  const page = document.createElement('div')
  const view = { community: 'own', category: '0202', merged, merged_count: count }
  mount(page, MergedReports, { files: [], view, names: { place: (code: string) => code } })
  return { page, rows: () => [...page.querySelectorAll('li')].map(row => row.textContent) }
}

test('a few merged reports are simply listed', () => {
  expect(show(3).rows()).toHaveLength(3)
})

test('forty are folded, begin with the odd one out, and are found by their words or number', async () => {
  const { page, rows } = show(40)
  expect(rows()).toEqual([])
  page.querySelector('button')!.click()
  await nextTick()
  expect(rows()).toHaveLength(40)
  expect(rows()[0]).toMatch(/N130.*与主案不同/)
  const field = page.querySelector('input')!
  for (const wanted of ['路灯', 'n120']) {
    await typeInto(field, wanted)
    expect(rows()).toEqual([expect.stringContaining('N120')])
  }
})
