import { expect, test, vi } from 'vitest'
import { nextTick, type Component } from 'vue'
import DangerGroup from '../src/case/alarms/DangerGroup.vue'
import UnmergeSeveral from '../src/case/centre/UnmergeSeveral.vue'
import MergeSelection from '../src/desk/triage/MergeSelection.vue'
import { typeInto } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitFor } from './waiting'

const reports = ['路面有坑', '水管爆裂', '路口冒水', '家里停水'].map((text, at) => ({
  case_id: `${at}`,
  number: `N${at}`,
  text,
  excerpt: text,
  address: `${at}号楼`,
  status: 'suspected',
  master_id: at === 3 ? '2' : 'main',
  reported_at: `2026-03-02T0${at}:00:00Z`,
  similar: at > 1 ? [{ case_id: '1' }] : [],
}))

function show(component: Component, props: Record<string, unknown>) {
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, component, props)
  return page
}

test('a merge shows the words and place of its main case, and leaves out what is unticked', async () => {
  const onMerge = vi.fn()
  const page = show(MergeSelection, { reports, nameOf: String, onMerge })
  expect(page.querySelector('[data-main]')!.textContent).toMatch(/水管爆裂.*1号楼/)
  page.querySelector('input')!.click()
  await nextTick()
  page.querySelector<HTMLElement>('[autofocus]')!.click()
  expect(onMerge).toHaveBeenCalledWith(reports[1], reports.slice(2))
})

test('several merges are undone with one reason, although one is refused', async () => {
  const server = fakeServer(({ path }) => (path.includes('/0/') ? refusal(409, 'conflict') : json({})))
  const onDone = vi.fn()
  const page = show(UnmergeSeveral, { caseId: 'main', reports, onDone })
  const field = page.querySelector('textarea')!
  await typeInto(field, '并错了')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(onDone).toHaveBeenCalledWith(['1', '2']))
  expect(server.received.map(each => each.body)).toEqual(Array(3).fill({ reason: '并错了' }))
  expect(page.querySelector('[role=alert]')!.textContent).toContain('N0')
})

test('a group of dangers shows every text, and dismisses only those that are ticked and still wait', async () => {
  const server = fakeServer(() => json({}))
  const page = show(DangerGroup, { dangers: reports, open: reports.slice(1), nameOf: String })
  for (const { text } of reports) expect(page.textContent).toContain(text)
  page.querySelector('input')!.click()
  await nextTick()
  page.querySelectorAll('button')[1]!.click()
  await waitFor(() => expect(page.textContent).toContain('N3已排除'))
  expect(server.received.map(each => each.path)).toEqual(['/cases/2/danger/dismissal', '/cases/3/danger/dismissal'])
})

test('a group repeats a dismissal that got no answer, and says which dangers still wait', async () => {
  const keysOf = (id: number) => server.received.filter(each => each.path.includes(`/${id}/`)).map(each => each.key)
  const server = fakeServer(({ path }): Response =>
    path.includes('/1/') || server.received.length === 1 ? refusal(503, 'unavailable') : json({}),
  )
  const page = show(DangerGroup, { dangers: reports.slice(0, 3), open: reports, nameOf: String })
  page.querySelectorAll('button')[1]!.click()
  await waitFor(() => expect(page.textContent).toContain('这里还有1件'))
  expect(page.textContent).toContain('N0已排除')
  expect(keysOf(0)).toEqual(Array(2).fill(keysOf(0)[0]))
  expect(page.querySelector('[role=alert]')!.closest('li')!.textContent).toContain('水管爆裂')
  expect(page.textContent).toContain('另有1件险情不在这个列表里')
})

test('the main case is of the commonest category, and the rarest stands first', () => {
  const crowd = ['repair', 'repair', 'burst', 'burst', 'burst', 'heating'].map((category, at) => ({
    ...reports[0],
    ...{ case_id: `${at}`, reported_at: `2026-03-02T0${at}:00:00Z`, suggestions: [{ category }] },
  }))
  const page = show(MergeSelection, { reports: crowd, nameOf: String })
  expect(page.querySelector<HTMLElement>('[data-main]')!.dataset.main).toBe('2')
  expect([...page.querySelectorAll('input')].map(each => each.value)).toEqual(['5', '0', '1', '3', '4'])
})
