import { expect, test, vi } from 'vitest'
import { createSSRApp } from 'vue'
import { renderToString } from 'vue/server-renderer'
import DeskSteps from '../src/case/steps/DeskSteps.vue'

vi.mock('../src/steps/Actions.vue', () => ({ default: () => null }))
vi.mock('../src/case/queue/CaseHold.vue', () => ({ default: () => null }))

test.each([
  [{ confidential: true }, true],
  [{ confidential: true, redaction: { text: '楼顶有违建' } }, false],
  [{ confidential: false }, false],
])('classifying %j asks for the version that the department reads: %s', async (fields, asks) => {
  const view = { ...fields, actions: [{ step: 'classify' }, { step: 'redact' }] }
  const html = await renderToString(createSSRApp(DeskSteps, { view, order: undefined, modelValue: 'classify' }))
  expect(html.includes('写转办稿')).toBe(asks)
})
