import { expect, test, vi } from 'vitest'
import { createApp } from 'vue'
import Records from '../src/phone/Records.vue'
import { fakeServer, json } from './server'

test('a case that one only follows is marked among one’s reports', async () => {
  const common = { state: 'reported', step: 1, reported_at: '2026-03-02T01:00:00Z' }
  const items = [true, false].map(mine => ({ ...common, case_id: `${mine}`, excerpt: '路灯不亮', mine }))
  fakeServer(() => json({ items, next_cursor: null }))
  const page = document.createElement('div')
  createApp(Records).mount(page)
  const marks = () => [...page.querySelectorAll('li')].map(row => row.textContent.includes('我关注的'))
  await vi.waitFor(() => expect(marks()).toEqual([false, true]))
})
