import { expect, test, vi } from 'vitest'
import { createApp } from 'vue'
import UndoPreview from '../src/desk/imports/undo/UndoPreview.vue'
import { t } from '../src/desk/imports/undo/words'

const KEPT = [{ name: '安*', address: '槐柳小区1号楼 1单元 101', reason: 'signed_in', withdrawn: ['phone'] }]

function show(counts: object) {
  const onConfirm = vi.fn()
  const page = document.createElement('div')
  createApp(UndoPreview, { preview: { counts, kept: KEPT }, hasLaterImports: false, busy: false, onConfirm }).mount(
    page,
  )
  return { page, onConfirm }
}

test('the preview of an undoing says what goes, who stays and why, and how many more stay', () => {
  const { page, onConfirm } = show({ removed: 12, homes: 0, kept: 3 })
  expect([...page.querySelectorAll('li')].map(each => each.textContent)).toEqual([t.totals.removed(12)])
  for (const text of ['安*', t.reasons.signed_in, t.withdrawn([t.parts.phone!]), t.unlisted(2)])
    expect(page.textContent).toContain(text)
  page.querySelector('button')!.click()
  expect(onConfirm).toHaveBeenCalledOnce()
})

test('an undoing that would change nothing is not offered', () => {
  const { page } = show({ kept: 1 })
  expect(page.textContent).toContain(t.nothing)
  expect(page.querySelector('button')).toBeNull()
})
