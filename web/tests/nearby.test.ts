import { expect, test } from 'vitest'
import { h } from 'vue'
import Pictures from '../src/case/Pictures.vue'
import DoorwayPage from '../src/phone/care/DoorwayPage.vue'
import MatterActions from '../src/phone/nearby/MatterActions.vue'
import { filters } from '../src/phone/nearby/matters'
import Matters from '../src/phone/nearby/Matters.vue'
import { navigate } from '../src/router/router'
import { enter } from './controls'
import { openAs } from './pages'
import { AT, caseView, steps } from './panes'
import { refusal } from './server'
import { waitFor, waitUntil } from './waiting'

const LAMP = { case_id: 'lamp', category: '0202', grid: 'g', state: 'in_progress', reported_at: AT, overdue: true }

test('a doorway’s list begins with its own building, and is filtered by progress', async () => {
  const own = {
    ...LAMP,
    case_id: 'own',
    state: 'closed',
    overdue: false,
    building: { code: 'b', name: { zh: '21号楼' } },
  }
  history.replaceState(null, '', '/nearby?place=b')
  const answers = { '/nearby?place=b': { items: [LAMP, own], within: ['b'], community: 'c', names: {} } }
  const { page } = openAs('resident', Matters, {}, answers)
  const rows = () => [...page.querySelectorAll('.matters li')].map(each => each.textContent)
  await waitFor(() => expect(rows()).toEqual([expect.stringContaining('本楼'), expect.stringContaining('已超期')]))
  filters.progress = 'overdue'
  await waitFor(() => expect(rows()).toEqual([expect.stringContaining('已超期')]))
})

test('an unknown place leads to the choice of a community', async () => {
  history.replaceState(null, '', '/nearby?place=nowhere')
  const answers = {
    '/nearby?place=nowhere': refusal(404, 'not_found'),
    '/reference/places?tier=community': { items: [{ code: 'c02', name_zh: '段南沟' }] },
  }
  const { page } = openAs('resident', Matters, {}, answers)
  await waitFor(() => expect(page.textContent).toMatch(/段南沟.*请选一个社区/s))
  await enter(page.querySelector('select')!, 'c02')
  await waitFor(() => expect(page.textContent).not.toContain('请选一个社区'))
  expect(location.search).toBe('?place=c02')
})

test('whoever urges an overdue matter follows it, and is not offered to urge again that day', async () => {
  const answers: Record<string, object> = { '/nearby/lamp/following': { follows: false } }
  const { page, button, findButton, posted } = openAs('resident', MatterActions, { matter: LAMP }, answers)
  const urge = await button('催办')
  answers['/nearby/lamp/following'] = { follows: true, urged_today: true, may_urge: false }
  urge.click()
  await waitFor(() => expect(page.textContent).toContain('您今天已催办'))
  expect(posted().map(([path]) => path)).toEqual(['/nearby/lamp/following', '/cases/lamp/urging'])
  expect(findButton('催办')).toBeUndefined()
})

test.each([
  ['release_picture', null, '/cases/c/media/m/release'],
  ['withdraw_picture', 'm', '/cases/c/picture-withdrawal'],
])('staff %s only after a question', async (step, released, route) => {
  const files = [{ media_id: 'm', kind: 'photo', stage: 'report', url: '/m', cycle: 1 }]
  const view = caseView({ evidence: files, released_picture: released, actions: steps(step) })
  const { page, posted } = openAs('dispatcher', { render: () => h(Pictures, { files, view } as never) })
  page.querySelector<HTMLElement>('.file-actions button')!.click()
  const form = await waitUntil(() => page.querySelector('form'))
  expect(posted()).toEqual([])
  form.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(posted()[0]?.[0]).toBe(route))
})

test('a doorway’s page has the announcements and the numbers of its building', async () => {
  navigate('/card/a1')
  const answers = {
    '/cards/a1': { building: 'b', doorway: { zh: '1号楼1单元' } },
    '/announcements/public?place=b': { items: [{ announcement_id: 'a', text: '今晚停水', made_at: AT, places: [] }] },
    '/offices/b': { centre: { name: { zh: '段南沟' }, number: '0000-1234567' }, grids: [] },
  }
  const { page } = openAs('resident', DoorwayPage, {}, answers)
  await waitFor(() => expect(page.textContent).toMatch(/今晚停水.*0000-1234567/s))
})
