import L from 'leaflet'
import { expect, test, vi } from 'vitest'
import type { MapView } from '../src/api/types'
import { addTiles } from '../src/map/tiles'
import OwnData from '../src/phone/data/OwnData.vue'
import { account, signOut } from '../src/session/session'
import SignIn from '../src/signin/SignIn.vue'
import { signInByWechat } from '../src/signin/wechat'
import { mount } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/api/live', async original => ({ ...(await original<object>()), startLiveUpdates() {} }))
vi.hoisted(() => Object.defineProperty(navigator, 'userAgent', { value: 'Mobile Safari MicroMessenger/8.0.47' }))

test('a map has both layers of its service, which learns the site but no path, and is asked for no missing level', () => {
  const layers: unknown[] = []
  const map = L.map(document.createElement('div'))
  vi.spyOn(map, 'addLayer').mockImplementation(layer => (layers.push(layer.options), map))
  addTiles(map, { tiles: '/vec/{z}', labels: '/cva/{z}', last_zoom: 18 } as MapView, 19)
  const options = { maxZoom: 19, maxNativeZoom: 18, referrerPolicy: 'origin' }
  expect(layers).toMatchObject([options, options])
})

test('inside WeChat a linked resident comes back to her page signed in, and a stranger’s link does nothing', async () => {
  const { received } = fakeServer(({ path }) => {
    if (path === '/sessions/wechat') return json({ account: { account_id: 'linked', roles: ['resident'] } })
    return json({ by_phone: true, wechat_app_id: 'wx1', items: [] })
  })
  const signIns = () => received.filter(({ path }) => path === '/sessions/wechat').map(({ body }) => body)
  const leave = vi.spyOn(location, 'replace').mockImplementation(() => {})
  history.replaceState(null, '', '/me')
  mount(document.createElement('div'), SignIn)
  const asked = new URL((await waitUntil(() => leave.mock.calls[0]))[0]).searchParams
  expect([asked.get('appid'), asked.get('scope')]).toEqual(['wx1', 'snsapi_base'])

  history.replaceState(null, '', '/?code=theirs&state=theirs')
  await signInByWechat('wx1')
  expect(signIns()).toEqual([])

  history.replaceState(null, '', `/?code=abc&state=${asked.get('state')}`)
  await signInByWechat('wx1')
  expect(signIns()).toMatchObject([{ authorization_code: 'abc' }])
  expect([location.pathname, account.value?.account_id]).toEqual(['/me', 'linked'])

  sessionStorage.clear()
  vi.spyOn(location, 'assign').mockImplementation(() => {})
  vi.spyOn(location, 'reload').mockImplementation(() => {})
  await signOut()
  leave.mockClear()
  await signInByWechat('wx1')
  expect(leave, 'WeChat undoes signing out').not.toHaveBeenCalled()
})

test('inside WeChat, which cannot download, she is told how to save her data', async () => {
  account.value = { account_id: 'r', roles: ['resident'] } as typeof account.value
  fakeServer(({ path }) =>
    json(
      path.startsWith('/me/data')
        ? { record: {}, statements: [], reports: [], votes: [], messages: [], questions: [] }
        : { items: [] },
    ),
  )
  const page = document.createElement('div')
  mount(page, OwnData)
  await waitFor(() => expect(page.textContent).toContain('在浏览器打开'))
  expect(page.querySelector('.save')).toBeNull()
})
