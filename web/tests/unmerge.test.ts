import { expect, test, vi } from 'vitest'
import { createApp } from 'vue'
import UnmergeSeveral from '../src/case/centre/UnmergeSeveral.vue'
import { fact } from '../src/outbox/store'

function open() {
  const page = document.createElement('div')
  const app = createApp(UnmergeSeveral, { of: 'main', reports: [{ case_id: 'merged' }] })
  app.mount(page)
  return { app, reason: page.querySelector('textarea')! }
}

test('the reason for taking reports out of a case is there again when its page is', async () => {
  const before = open()
  await fact('account')
  before.reason.value = '是另一处漏水'
  before.reason.dispatchEvent(new Event('input'))
  await vi.waitFor(async () => expect(await fact('draft  unmerge main')).toBeDefined())
  before.app.unmount()
  const { reason } = open()
  await vi.waitFor(() => expect(reason.value).toBe('是另一处漏水'))
})
