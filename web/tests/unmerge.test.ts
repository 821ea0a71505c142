import { expect, test } from 'vitest'
import Unmerge from '../src/case/centre/Unmerge.vue'
import UnmergeSeveral from '../src/case/centre/UnmergeSeveral.vue'
import { loadLocal } from '../src/storage/store'
import { typeInto } from './controls'
import { mount, openAs } from './pages'
import { caseView } from './panes'
import { waitFor } from './waiting'

function open() {
  const page = document.createElement('div')
  const unmount = mount(page, UnmergeSeveral, { caseId: 'main', reports: [{ case_id: 'merged' }] })
  return { unmount, reason: page.querySelector('textarea')! }
}

test('the reason for taking reports out of a case is there again when its page is', async () => {
  const before = open()
  await loadLocal('account')
  await typeInto(before.reason, '是另一处漏水')
  await waitFor(async () => expect(await loadLocal('draft  unmerge main')).toBeDefined())
  before.unmount()
  const { reason } = open()
  await waitFor(() => expect(reason.value).toBe('是另一处漏水'))
})

test('a report that was a main case says how many it takes along', async () => {
  const { page } = openAs('dispatcher', Unmerge, { caseId: 'c' }, { '/cases/c': caseView({ merged_count: 2 }) })
  await waitFor(() => expect(page.textContent).toContain('2件上报会随它一起移出'))
})
