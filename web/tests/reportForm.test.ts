import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { callAs } from '../src/api/call'
import type { CategoryView, PlaceView } from '../src/api/types'
import { reopenDraft } from '../src/forms/draftStorage'
import { uuid } from '../src/lib/uuid'
import '../src/app/placeFinder'
import { entries, flushOutbox, openOutbox } from '../src/outbox/outbox'
import ApplyPage from '../src/phone/apply/ApplyPage.vue'
import Report from '../src/phone/Report.vue'
import { navigateWithPrefill } from '../src/place/prefill'
import { navigate, path } from '../src/router/router'
import { account, categories, places } from '../src/session/session'
import { saveEntries, saveLocal, type Entry } from '../src/storage/store'
import { setElder } from '../src/ui/elder'
import { chooseFiles, typeInto, within } from './controls'
import { mount, newPage } from './pages'
import { fakeServer, json, offline } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/media/photo', () => ({
  prepareUpload: async ({ name }: File) =>
    name.endsWith('.pdf')
      ? `${name}不是照片`
      : { key: uuid(), type: 'image/jpeg', preview: '', bytes: new ArrayBuffer(1) },
}))

const place = (code: string, name: string, parent: string, tier = 'building') =>
  ({ code, name_zh: name, name_en: name, parent, tier }) as PlaceView
const OWN = place('b5', '四矿小区5号楼', 'g1')
const OTHER = place('b13', '四矿小区13号楼', 'g2')
const FLAT = place('h101', '四矿小区5号楼101', 'b5', 'household')
const CATEGORIES = [
  { code: 'noise', name_zh: '生活噪音', department: 'GAF', small: true },
  { code: 'lamp', name_zh: '路灯故障', department: 'CGJ' },
] as CategoryView[]
const FILLED = '按您写的内容填好了'

/** The values of the form as earlier clients stored them, in their order. */
const RELEASED_VALUES = {
  ...{ grid: 'b13', home: null, address: '南门', point: null, locatedAt: null, text: '井盖翘了', filledHome: null },
  ...{ category: null, incident: null, joined: false, danger: false, complaint: false, accused: null },
  ...{ confidential: true, anonymous: false, forOther: true, theirPhone: '139', settled: false, confirmed: false },
}

let owner = ''
beforeEach(async () => {
  owner = uuid()
  callAs(owner)
  account.value = { account_id: owner, roles: ['resident'], community: 'c' } as typeof account.value
  places.value = [OWN, OTHER, place('g1', '一网格', 'c', 'grid'), place('g2', '二网格', 'c', 'grid')]
  categories.value = CATEGORIES
  setElder(false)
  navigate('/report')
})

async function openForm({ isOffline = false, nearby = [] as object[] } = {}) {
  const server = fakeServer(({ path, body }) => {
    // A picker reads the places and categories again, which would replace those of the test.
    if (isOffline || path === '/reference/categories') offline()
    if (path === '/cases') return json({ case_id: 'c1', number: '1' })
    if (path.startsWith('/reference/places?parent=')) return json({ items: [FLAT] })
    if (path === '/media') return json({ media_id: 'm' })
    if (path === '/cases/nearby') return json({ items: nearby })
    if (path === '/me/home') return json({ items: [OWN, FLAT] })
    const isNamed = path.endsWith('/places/search') && (body as { text: string }).text.includes('13号楼')
    return json({ items: isNamed ? [OTHER] : [] })
  })
  await openOutbox(owner)
  const page = newPage()
  const close = mount(page, Report)
  await waitUntil(() => page.querySelector('#place') && page.querySelector('button.more, .speak, .recorder'))
  const find = (selector: string) => page.querySelector<HTMLInputElement>(selector)!
  return {
    page,
    find,
    close,
    server,
    type(text: string) {
      typeInto(find('#text'), text)
    },
    showsPlace: (text: string) => waitFor(() => expect(find('#place-row').textContent).toContain(text)),
    says: within(page).says,
    press: within(page).press,
    addFiles(...names: string[]) {
      chooseFiles(find('[type=file]'), ...names.map(name => new File([], name)))
    },
    async send(to = '/cases') {
      find('form').dispatchEvent(new Event('submit'))
      return (await waitUntil(() => server.received.find(({ path }) => path === to))).body
    },
  }
}

test('a named building takes the place of the home grid, is sent, and the receipt follows', async () => {
  const form = await openForm()
  await form.showsPlace('您家附近')
  form.type('13号楼前面的井盖翘了')
  await form.showsPlace(OTHER.name_zh + FILLED)
  expect(await form.send()).toMatchObject({ building: 'b13', grid: 'g2' })
  await waitFor(() => expect(path.value).toBe(`/sent/${entries.value[0]!.key}`))
})

test('a resident is offered the incidents of her community, not those of the whole district', async () => {
  const { server } = await openForm()
  const asked = await waitUntil(() => server.received.find(({ path }) => path.startsWith('/incidents/public')))
  expect(asked.path).toBe('/incidents/public?place=c')
})

test('a whole name is filled in without a network', async () => {
  const form = await openForm({ isOffline: true })
  form.type('四矿小区13号楼没水')
  await form.showsPlace(OTHER.name_zh + FILLED)
})

test('her flat is filled in for “my home”, and gives way to another building', async () => {
  const form = await openForm()
  form.type('我家门口积水')
  await form.showsPlace(FLAT.name_zh + FILLED)
  form.type('我家对面13号楼积水')
  await form.showsPlace(OTHER.name_zh + FILLED)
})

test('a scanned doorway stays, and the named building is only offered', async () => {
  const scanned = { grid: 'b5', address: '四矿小区5号楼2单元' }
  navigateWithPrefill('/report', { ...scanned, scanned })
  const form = await openForm()
  form.type('13号楼前面的井盖翘了')
  await waitFor(() => expect(form.page.textContent).toContain('就在四矿小区13号楼'))
  await form.showsPlace('2单元按您扫的服务卡填好了')
  expect(await form.send()).toMatchObject({ building: 'b5' })
})

test.each(['请为我保密', '就在四矿小区13号楼'])('a scanned doorway is dropped after %s', async choice => {
  const scanned = { grid: 'b5', address: '四矿小区5号楼2单元' }
  navigateWithPrefill('/report', { ...scanned, scanned })
  const form = await openForm()
  form.type('13号楼前面的井盖翘了')
  await form.press(choice)
  await waitFor(() => expect(form.find('#place-row').textContent).not.toContain('2单元'))
  expect(JSON.stringify(await form.send())).not.toContain('2单元')
})

test('a building, a flat and an address are chosen, and sent as one address', async () => {
  const form = await openForm()
  form.type('楼上漏水')
  form.find('#place-row').click()
  for (const choice of ['选择楼栋', OWN.name_zh, '哪一户', '101']) await form.press(choice)
  await typeInto(form.find('#address'), '厨房')
  expect(await form.send()).toMatchObject({ building: 'b5', household: 'h101', address: `${FLAT.name_zh} 厨房` })
})

test('a photo needs words or a category', async () => {
  const form = await openForm()
  form.addFiles('lamp.jpg')
  await waitUntil(() => form.find('.shot'))
  form.find('form').dispatchEvent(new Event('submit'))
  await form.says('请写几个字，或拍照并选择类别。')
  await form.press('类别：')
  await form.press('路灯故障')
  expect(await form.send()).toMatchObject({ text: '', category: 'lamp', evidence: ['m'] })
})

test('no file is dropped silently', async () => {
  const form = await openForm()
  form.addFiles('letter.pdf', ...Array<string>(8).fill('lamp.jpg'))
  await form.says('letter.pdf不是照片最多6个，后2个没有添加')
  expect(form.page.querySelectorAll('.shot')).toHaveLength(6)
})

test('a browser that cannot record says so, and takes a file that is a recording', async () => {
  const form = await openForm()
  await form.says('这个浏览器不能录音')
  await form.press('添加录音文件')
  const picker = await waitUntil(() => form.find('[accept^=audio]'))
  await chooseFiles(picker, new File(['a picture'], 'clear.png', { type: 'image/png' }))
  await form.says('不是能用的录音')
})

test.each([
  ['noise', '/cases/on-the-spot'],
  ['lamp', '/cases'],
])('what is ticked as settled goes, in the category %s and without photos, to %s', async (category, to) => {
  account.value = { ...account.value!, roles: ['grid_worker'] }
  navigateWithPrefill('/report', { category, text: '已当面劝止', settled: true, confirmed: true })
  expect(await (await openForm()).send(to)).toMatchObject({ category })
})

test('a category that was closed meanwhile is left out, with a notice', async () => {
  navigateWithPrefill('/report', { category: 'closed', text: '摊点占了盲道' })
  const form = await openForm()
  await form.says('原来的类别已停用')
  expect(await form.send()).toMatchObject({ category: null, text: '摊点占了盲道' })
})

test('a report for somebody else has her number, and not the reporter’s home', async () => {
  navigateWithPrefill('/report', { text: '母亲家门口路灯不亮', theirPhone: '139 0000 0001' })
  const form = await openForm()
  await form.press('替别人反映')
  expect(await form.send()).toMatchObject({ elsewhere: true, text: expect.stringContaining('联系电话：139 0000 0001') })
})

test('joining a neighbour’s report keeps her own words until she clears them', async () => {
  const form = await openForm({ nearby: [{ case_id: 'n', distance_m: 20, reported_at: '2026-03-02T01:00:00Z' }] })
  form.type('到处是小广告')
  await form.press('我也遇到')
  await waitFor(() => expect(entries.value).toMatchObject([{ path: '/cases/n/support', state: 'arrived' }]))
  expect(form.find('#text').value).toBe('到处是小广告')
  await form.press('清空')
  await waitFor(() => expect(form.find('#text').value).toBe(''))
})

test('secrecy offers 匿名, and takes it back when it is switched off', async () => {
  const form = await openForm()
  const anonymous = () => [...form.page.querySelectorAll('label')].find(each => each.textContent.trim() === '匿名')
  expect(anonymous()).toBeUndefined()
  form.find('[role=switch]').click()
  ;(await waitUntil(anonymous)).querySelector('input')!.click()
  await waitFor(() => expect(form.page.textContent).toContain('案件不记是谁上报的'))
  form.find('[role=switch]').click()
  form.type('路灯不亮')
  expect(Object.keys((await form.send()) as object)).toEqual(['text', 'category', 'channel', 'occurred_at'])
})

test.each([false, true])('one tap says that there is danger (长辈模式: %s)', async isElder => {
  setElder(isElder)
  const form = await openForm()
  form.find('input[type=checkbox]').click()
  expect(await form.send()).toMatchObject({ danger: true })
})

test('an accusation unfolds the complaint that it has ticked', async () => {
  const form = await openForm()
  await waitUntil(() => form.find('button.more'))
  form.type('网格员收礼')
  await waitFor(() => expect(form.find('#more-row').getAttribute('aria-expanded')).toBe('true'))
  expect(await form.send()).toMatchObject({ complaint: true, confidential: true })
})

test('the report draft of a released client opens and is sent', async () => {
  await saveLocal(`draft ${owner} report`, { key: uuid(), said: RELEASED_VALUES })
  const form = await openForm()
  await form.showsPlace('四矿小区13号楼 南门')
  expect(form.find('#their-phone').value).toBe('139')
  expect(await form.send()).toMatchObject({ building: 'b13', confidential: true, text: expect.stringContaining('139') })
})

test('the outbox entry of a released client opens, and is sent once it is closed unchanged', async () => {
  const key = uuid()
  const said = { ...RELEASED_VALUES, grid: null, address: '', text: '四矿小区13号楼的井盖翘了' }
  const snapshot = { name: `${owner} report ${key}`, address: `/reports/${key}`, said, shots: {} }
  const request = { kind: 'report', path: '/cases', body: { text: said.text }, times: {}, attachments: [] }
  const paused = { key, owner, state: 'refused', problem: null, after: null, keptAt: Date.now(), form: snapshot }
  await saveEntries([{ ...request, ...paused } as unknown as Entry], [], undefined)
  navigate(snapshot.address, 'pushState', await reopenDraft(snapshot, key))
  const form = await openForm()
  await waitFor(() => expect(form.find('#text').value).toBe(said.text))
  form.close()
  await waitFor(() => expect(entries.value).toMatchObject([{ key, state: 'arrived' }]))
})

function offerCategories() {
  const traits = { resembles: '0303', purposes: [] as string[], flags: [], procedure: 'repair' }
  const heating = {
    code: '0303',
    name_zh: '供暖不热',
    name_en: 'Heating',
    kind: 'E',
    department: 'ZJJ',
    parent: '03',
    groups: ['03'],
    traits,
  }
  categories.value = [
    heating,
    { ...heating, code: '0804', name_zh: '代办', traits: { ...traits, resembles: '0804', purposes: ['errand'] } },
  ] as never
  onTestFinished(() => void (categories.value = []))
}

test('a grid worker is asked for the photo before her report is kept, unless it is a danger', async () => {
  account.value = { ...account.value!, roles: ['grid_worker'], grid: 'g1' }
  offerCategories()
  const form = await openForm({ isOffline: true })
  form.type('家里暖气一点都不热')
  const offer = await waitUntil(() => form.find('.offer button'))
  expect(offer.textContent).toContain('供暖不热')
  offer.click()
  form.find('form').dispatchEvent(new Event('submit'))
  await waitFor(() => expect(form.page.textContent).toContain('请拍一张现场照片'))
  expect(entries.value).toEqual([])
  form.find('input[type=checkbox]').click()
  await waitFor(() => expect(form.page.textContent).not.toContain('请拍一张现场照片'))
})

test('请人代办 opens the form for an errand, without a network too', async () => {
  offerCategories()
  fakeServer(offline)
  navigate('/apply')
  const page = document.createElement('div')
  mount(page, ApplyPage)
  await within(page).press('请人代办')
  await waitFor(() => expect(path.value).toBe('/report'))
  const form = await openForm({ isOffline: true })
  await waitFor(() => expect(form.page.textContent).toContain('需要代办什么事'))
})

test.each([
  ['13号楼的楼道灯不亮', { grid: 'g2', building: 'b13', address: '四矿小区13号楼' }],
  ['5号楼和13号楼之间的路灯不亮', {}],
])('words written offline get their building as they do online: %s', async (text, expected) => {
  const { type, find, server } = await openForm({ isOffline: true })
  type(text)
  find('#text').form!.requestSubmit()
  await waitUntil(() => entries.value.length)
  await flushOutbox()
  server.handler = ({ path }) =>
    json(path === '/cases' ? { case_id: 'c1' } : { items: path.endsWith('/places/search') ? [OTHER] : [] })
  await flushOutbox()
  const { grid, building, address } = server.received.filter(({ path }) => path === '/cases').pop()!
    .body as Entry['body']
  expect({ grid, building, address }).toEqual(expected)
})
