import { beforeEach, expect, test } from 'vitest'
import Buildings from '../src/desk/reference/Buildings.vue'
import ChangeList from '../src/desk/reference/ChangeList.vue'
import { loadReference } from '../src/desk/reference/data'
import { enter } from './controls'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const place = (tier: string, code: string, name_zh: string, parent: string) => ({
  tier,
  code,
  name_zh,
  parent,
  valid_to: null,
})
const PLACES = [
  place('community', 'c1', '东湖社区', 'd'),
  place('community', 'c2', '西山社区', 'd'),
  place('grid', 'g1', '东湖社区第一网格', 'c1'),
  place('grid', 'g2', '第二网格', 'c2'),
  place('building', 'b1', '阳光1号楼', 'g1'),
]
const MOVE = {
  kind: 'place',
  code: 'b1',
  name_zh: '阳光1号楼',
  on: '2099-05-01',
  version: null,
  fields: [{ field: 'parent', before: 'g1', after: 'g2' }],
}

let sent: unknown[]
beforeEach(() => {
  sent = []
  fakeServer(({ path, body }) => {
    if (body) sent.push(body)
    if (path.includes('/reference/changes')) return json({ items: sent.length ? [MOVE] : [] })
    return json({ next_cursor: null, items: PLACES.filter(({ tier }) => path.includes(`tier=${tier}`)) })
  })
})

test('an operator moves a building by choosing a community, its grid and a day', async () => {
  const page = document.body.appendChild(document.createElement('div'))
  mount(page, Buildings)
  await waitFor(() => expect(page.textContent).toContain('东湖社区第一网格'))
  page.querySelectorAll<HTMLButtonElement>('main li button')[1]!.click()
  await waitFor(() => expect(page.textContent).toContain('未结案件都随楼转入'))
  const [community, grid] = page.querySelectorAll('select')
  await enter(community!, 'c2')
  expect([...grid!.options].map(({ text }) => text.trim())).toEqual(['第二网格'])
  await enter(grid!, 'g2')
  await enter(page.querySelector<HTMLInputElement>('#on')!, MOVE.on)
  page.querySelector('main li form')!.dispatchEvent(new Event('submit'))
  await waitFor(() =>
    expect(page.querySelector('main li')!.textContent).toContain('2099年5月1日起划入西山社区 第二网格'),
  )
  expect(sent).toEqual([{ code: 'b1', parent: 'g2', on: MOVE.on }])
})

test('the preview of a file says from which grid to which a building moves', async () => {
  await loadReference()
  const page = document.createElement('div')
  mount(page, ChangeList, { changes: [MOVE], showNames: true })
  expect(page.textContent).toContain('从东湖社区第一网格划入西山社区 第二网格')
})
