import { expect, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import Imports from '../src/desk/imports/Imports.vue'
import { startImport } from '../src/desk/imports/job'
import { t } from '../src/desk/imports/undo/words'
import { t as importWords } from '../src/desk/imports/words'
import { account } from '../src/session/session'
import { within } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

vi.mock('../src/desk/Frame.vue', () => ({
  default: (_: unknown, { slots }: { slots: { default(): unknown } }) => slots.default(),
}))

const WRONG = { import_id: 'wrong', imported_at: '2026-03-02T02:00:00Z', kind: 'persons' }
const CHECK = { state: 'done', dry_run: true, kind: 'persons', rows: 2, faults: [], columns: [], passed_over: [] }

/** Play a registry whose undoing is still queued when it is first asked. */
function serveRegistry() {
  let state = ''
  fakeServer(({ method, path, body }) => {
    if (method === 'POST' && (body as FormData).get('undoes') === 'wrong') state = 'requested'
    if (method === 'POST') return json({ import_id: state === 'done' ? 'clean' : 'clashing' })
    if (path.includes('/clashing')) return json({ ...CHECK, faulty: 2, clash: { ...WRONG, rows: 2 } })
    if (path.includes('/clean')) return json({ ...CHECK, faulty: 0, new: 2 })
    if (!path.startsWith('/people/import-jobs')) return refusal(404, 'not_found')
    if (state) state = state === 'requested' ? 'queued' : 'done'
    const undos = state ? [{ state, requested_at: WRONG.imported_at }] : []
    return json({ items: [{ ...WRONG, undos }], preview: { counts: { removed: 2 }, kept: [] } })
  })
}

test('a file that contradicts an import offers its undoing, and is checked again once that is done', async () => {
  callAs('anna')
  account.value = { roles: ['operator'] } as typeof account.value
  serveRegistry()
  const source = { file: new File(['姓名'], '居民.csv'), columns: {} }
  await startImport({ source, grid: '', kind: 'persons', correct: false }, { dry_run: true, skip_faulty: true })
  const page = document.createElement('div')
  mount(page, Imports)
  const { findButton, press } = within(page)

  await waitFor(() => expect(page.textContent).toContain(t.title))
  for (const text of [t.undoClash, t.confirm]) await press(text)
  await waitFor(() => expect(findButton(importWords.take)?.textContent.trim()).toBe(importWords.take))
  expect(findButton(t.undoClash)).toBeUndefined()
})
