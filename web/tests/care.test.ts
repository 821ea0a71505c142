import { expect, onTestFinished, test, vi } from 'vitest'
import { loadCopy, saveCopy } from '../src/api/copies'
import { refreshAll } from '../src/api/query'
import type { CategoryView } from '../src/api/types'
import WatchCard from '../src/care/WatchCard.vue'
import ListingForm from '../src/desk/community/ListingForm.vue'
import { emptyMatter, submitMatter } from '../src/desk/window/matter'
import { entries } from '../src/outbox/outbox'
import Certificate from '../src/phone/care/Certificate.vue'
import LocalServices from '../src/phone/care/LocalServices.vue'
import NewWatch from '../src/phone/care/NewWatch.vue'
import TaskCard from '../src/phone/care/TaskCard.vue'
import TeamCard from '../src/phone/care/TeamCard.vue'
import PartyMediation from '../src/phone/mediation/PartyMediation.vue'
import Diary from '../src/phone/round/Diary.vue'
import ErrandDetails from '../src/phone/round/ErrandDetails.vue'
import ErrandForm from '../src/phone/round/ErrandForm.vue'
import NewDiaryEntry from '../src/phone/round/NewDiaryEntry.vue'
import { consumePrefill, navigateWithPrefill } from '../src/place/prefill'
import { navigate } from '../src/router/router'
import { categories } from '../src/session/session'
import { localDay } from '../src/time/calendar'
import { enter } from './controls'
import { AT } from './panes'
import { openOnPhone } from './phone'
import { offline } from './server'
import { waitFor, waitUntil } from './waiting'

vi.mock('../src/phone/prefetch', () => ({ prefetchDay() {} }))
vi.mock('../src/place/geolocation', async original => ({
  ...(await original<object>()),
  currentPosition: async () => ({ longitude_deg: 113.5, latitude_deg: 37.8 }),
}))

const FLATS = ['101', '102', '201']
const HOMES = {
  '/round/homes': { items: FLATS.map(code => ({ code, name_zh: `1单元${code}`, grid: 'g' })) },
  '/round/people': {
    households: Object.fromEntries(FLATS.map(code => [code, [{ person_id: `of ${code}`, name: '王*', age: 80 }]])),
  },
}
const ENTRY = { entry_id: 'e', at: AT, by: '李', household: null, heard: '膝盖不好', correctable: true }
const openDiary = (...items: object[]) => openOnPhone('grid_worker', Diary, {}, { ...HOMES, '/diary': { items } })

test('a visit is sent with its promise and the plan of further visits', async () => {
  navigate('/diary/101')
  const form = await openOnPhone('grid_worker', NewDiaryEntry, {}, HOMES)
  for (const label of ['见到了', '每季度', '答应了要办的事']) await form.press(label)
  await form.fill('[placeholder*=独居]', '八十多了')
  await form.fill('[placeholder*=带药上门]', '带灯泡')
  await form.submit()
  expect(await form.sent('/diary')).toMatchObject({
    ...{ household: '101', met: 'spoke', every_days: 90, visits_about: '八十多了' },
    ...{ promise: '带灯泡', promise_by: localDay(1) },
  })
})

test('a promise is kept only by a tick, and what is written of a confidential one is confidential', async () => {
  navigate('/diary/101#p')
  const round = { items: [{ commitment_id: 'p', about: '联系妇联', confidential: true }] }
  const form = await openOnPhone('grid_worker', NewDiaryEntry, {}, { ...HOMES, '/round': round })
  expect((await form.find('label', '这件事办到了')).querySelector('input')!.checked).toBe(false)
  await form.press('这件事办到了')
  await form.submit()
  expect(await form.sent('/diary')).toMatchObject({ keeps: 'p', confidential: true })
})

test('a confidence waits without its words in sight, is reported in confidence, and then leaves the phone', async () => {
  navigate('/diary/101')
  const form = await openOnPhone('grid_worker', NewDiaryEntry, {}, { ...HOMES, '/cases': { case_id: 'c' } })
  await form.fill('#heard', '在家挨打')
  await form.press('保密')
  await form.press('保存并上报')
  expect(await form.sent('/cases')).toMatchObject({ text: '在家挨打', confidential: true })
  expect(entries.value.map(({ title }) => title).join()).not.toContain('挨打')
  expect(await form.sent('/cases/c/diary')).toMatchObject({ heard: '在家挨打', confidential: true })
  await waitFor(() => expect(JSON.stringify(entries.value)).not.toContain('挨打'))
})

test('the diary folds a confidence away, and does not store it', async () => {
  const earlier = [{ heard: '以前也挨打', confidential: true, corrected_at: AT }]
  const diary = await openDiary({ ...ENTRY, earlier }, { ...ENTRY, entry_id: 'f', heard: '挨打', confidential: true })
  await diary.find('details:not([open]) > summary', '保密日志')
  expect(JSON.stringify(await waitUntil(() => loadCopy('/diary?limit=20')))).toMatch(/^(?!.*挨打).*膝盖不好/)
})

test('a diary that has become empty leaves no entry on the phone', async () => {
  const diary = await openDiary()
  await saveCopy('/diary?limit=20', { items: [ENTRY] })
  refreshAll()
  await diary.says('还没有日志')
  await waitFor(async () => expect((await loadCopy('/diary?limit=20'))?.answer).toMatchObject({ items: [] }))
})

test('an entry shows what it said before, where it stood, and why it was withdrawn', async () => {
  const earlier = [{ heard: '腰不好', address: { zh: '1单元102' }, keeps: 'p', corrected_at: AT }]
  const diary = await openDiary({ ...ENTRY, earlier, withdrawn_at: AT, withdrawal_reason: '别的网格的事' })
  await diary.says(/已撤回.*膝盖不好.*撤回：别的网格的事.*改过1次.*原来记在：1单元102.*腰不好.*原来记为办到了/s)
})

test('a correction rewords a promise, and opens again one that was not kept', async () => {
  const diary = await openDiary({
    ...ENTRY,
    heard: '这件事办到了',
    keeps: 'p',
    promise: '带药',
    promise_by: localDay(),
  })
  await diary.press('更正')
  await diary.fill('答应了要办的事', '带灯泡')
  await diary.press('这件事办到了')
  await diary.submit()
  expect(await diary.sent('/corrections')).toMatchObject({ promise: '带灯泡', reopens: true, heard: '这件事还没办到' })
})

test('an entry is withdrawn only with a reason', async () => {
  const diary = await openDiary({ ...ENTRY, withdrawable: true })
  await diary.press('撤回这条日志')
  await diary.submit()
  await diary.says('请填写。')
  await diary.fill('为什么撤回', '别的网格的事')
  await diary.submit()
  expect(await diary.sent('/withdrawal')).toEqual({ reason: '别的网格的事' })
})

test('an errand is checked on the phone, and sent with one paper for each line', async () => {
  navigateWithPrefill('/errands/new', {
    household: '101',
    about: '补办残疾人证',
    scope: '代为提交申请',
    deputy: '李晓明',
  })
  const form = await openOnPhone('grid_worker', ErrandForm, {}, HOMES)
  await form.press('委托人已在授权书上签字')
  expect((await form.find('#until')).min).toBe(localDay())
  await form.fill('#originals', '证'.repeat(51))
  await form.submit()
  await form.says('不超过50个字')
  await form.fill('#originals', '身份证\n户口簿')
  await form.submit()
  expect(await form.sent('/round/errands')).toMatchObject({ originals: ['身份证', '户口簿'], signed: true })
})

const ERRAND = {
  ...{ commitment_id: 'e', state: 'open', household: '101', about: '补办残疾人证', due_on: localDay(9), earlier: [] },
  errand: { scope: '代为提交申请', deputy: '李晓明', originals: ['身份证', '户口簿'], copies: [] },
}
const openErrand = () =>
  openOnPhone('grid_worker', ErrandDetails, { id: 'e' }, { ...HOMES, '/round/errands/e': ERRAND })

test('papers that are handed in without a network are not handed in twice, and can be given back', async () => {
  const errand = await openErrand()
  await errand.fill('#office', '区残联窗口')
  const { handler } = errand.server
  errand.server.handler = offline
  await errand.submit()
  await errand.says('材料在区残联窗口 · 联网后发出')
  expect(errand.page.querySelector('#office')).toBeNull()
  errand.server.handler = handler
  await errand.press('材料已全部退还')
  await errand.submit()
  expect(await errand.sent('/round/e/completion')).toMatchObject({ signed: true })
})

test('corrected terms of an errand are signed again', async () => {
  const errand = await openErrand()
  await errand.press('委托人')
  await errand.fill('#originals', '身份证')
  await errand.press('更正后的授权书')
  await errand.submit()
  expect(await errand.sent('/corrections')).toMatchObject({ originals: ['身份证'], signed: true })
})

test('a watch is agreed for one person with two neighbours', async () => {
  navigate('/watches/new')
  const form = await openOnPhone('grid_worker', NewWatch, {}, HOMES)
  for (const [index, label] of ['守望谁', '第一位邻居', '第二位邻居'].entries()) {
    ;(await form.find(`[aria-label=${label}] button`)).click()
    ;(await form.find(`[aria-label=${label}] [role=option]`, FLATS[index])).click()
  }
  await form.fill('#about', '窗帘拉开了')
  await form.press('都同意')
  await form.submit()
  expect(await form.sent('/watches')).toMatchObject({ person_id: 'of 101', neighbours: ['of 102', 'of 201'] })
})

test.each([
  ['一切都好', '/signs', {}],
  ['今天外出', '/absence', { until: localDay() }],
])('%s is noted for a watch without a network', async (button, path, body) => {
  const agreement = { commitment_id: 'w', state: 'missed', address: { zh: '101' }, expected_at: AT }
  const card = await openOnPhone('resident', WatchCard, { agreement })
  card.server.handler = offline
  await card.press(button)
  await card.says('已记下')
  expect(entries.value).toMatchObject([{ path: `/watches/w${path}`, body }])
})

const VOLUNTEER = { person_id: 'p', name: '王*', age: 60 }
const TASK = { commitment_id: 't', about: '理发', on: localDay(), state: 'offered', volunteers: [] }

test.each([
  ['加入', '/members', { joins: true }],
  ['接收', '/acceptance', { person_id: 'p' }],
])('a volunteer joins a team, and its leader accepts her: %s', async (button, path, body) => {
  const team = { team_id: 't', members: 1, leads: true, roster: [{ person: VOLUNTEER, accepted: false }] }
  const card = await openOnPhone('resident', TeamCard, { team, person: null })
  await card.press(button)
  expect(await card.sent(path)).toMatchObject(body)
})

test('a task is offered to a team, and a volunteer signs up', async () => {
  const teams = [{ team_id: 'elders', name: '助老服务队' }]
  const open = await openOnPhone('clerk', TaskCard, { task: { ...TASK, state: 'open' }, teams, person: null })
  const select = await open.find('select')
  await enter(select, 'elders')
  await open.fill('给志愿者看的说明', '上门理发')
  await open.submit()
  expect(await open.sent('/offer')).toEqual({ team_id: 'elders', task: '上门理发' })
  const offered = await openOnPhone('resident', TaskCard, { task: TASK, teams, person: null })
  await offered.press('报名')
  expect(await offered.sent('/volunteers')).toMatchObject({ joins: true })
})

test('hours are sent as minutes, and the certificate adds them up', async () => {
  const card = await openOnPhone('clerk', TaskCard, {
    task: { ...TASK, volunteers: [VOLUNTEER] },
    teams: [],
    person: null,
  })
  await card.fill('小时', '1.5')
  await card.submit()
  expect(await card.sent('/hours')).toEqual({ given: [{ person_id: 'p', minutes: 90 }] })
  const certificate = { name: '王', issued_on: localDay(), lines: [{ minutes: 90 }, { minutes: 60 }] }
  await (await openOnPhone('resident', Certificate, {}, { '/volunteers/certificate': certificate })).says('共 2.5 小时')
})

function offerHouseholdServices() {
  const traits = { purposes: ['household_service'] }
  categories.value = [{ code: '1106', department: 'SCJ', traits } as CategoryView]
  onTestFinished(() => void (categories.value = []))
}

test.each([
  ['question', true, { '/diary': { heard: '津贴' }, '/window/contacts': { settled: true } }],
  ['complaint', false, { '/cases': { category: '1106' }, '/window/contacts': { settled: false } }],
  ['help', false, { '/volunteers/tasks': { place: '101', about: '津贴' }, '/window/contacts': { settled: false } }],
])('the window passes a %s on, and counts the visit', async (kind, settled, requests) => {
  offerHouseholdServices()
  const post = vi.fn(async (_path: string, _body: object) => ({}))
  const values = { ...emptyMatter(), channel: 'counter', household: '101', text: '津贴', kind, settled }
  await submitMatter({ values, files: { evidence: [] }, post, submittedAt: () => AT } as never, 'g', async () => 'p')
  expect(post.mock.calls).toMatchObject(Object.entries(requests))
})

test('a room is listed with its area in hundredths of a square metre', async () => {
  const form = await openOnPhone('clerk', ListingForm, { sort: 'premises', entry: null, community: 'c' })
  await form.fill('名称', '棋牌室')
  await form.fill('面积', '32.5')
  // happy-dom finds that 32.5 is no multiple of 0.01.
  ;(await form.find('[step]')).step = 'any'
  await form.submit()
  expect(await form.sent('/directory')).toMatchObject({ name: '棋牌室', premises: { area_hundredths_m2: 3250 } })
})

test('the nearest shop comes first, and a provider can be complained about', async () => {
  offerHouseholdServices()
  const shop = (name: string, latitude_deg: number) => ({
    ...{ name, listing_id: name },
    facility: { kind: 'shop', point: { longitude_deg: 113.5, latitude_deg } },
  })
  const items = [shop('远店', 37.9), shop('近店', 37.801), { listing_id: 'p', name: '好邻居', provider: {} }]
  const list = await openOnPhone(null, LocalServices, {}, { '/directory': { items } })
  await list.says(/近店.*远店/s)
  await list.press('家政服务')
  await list.press('投诉')
  expect(consumePrefill()).toEqual({ category: '1106', text: '投诉好邻居：' })
})

test('the other party of a mediation reads the agreement', async () => {
  navigate('/mediations/c')
  const proceeding = { mediation: {}, conclusion: { finding: 'agreed_orally', on: localDay() } }
  const answers = { '/cases/c/proceeding': { proceeding, conclusion_text: '十点以后不挪家具' } }
  await (await openOnPhone('resident', PartyMediation, {}, answers)).says('十点以后不挪家具')
})

test('a confidence stays one when it is corrected', async () => {
  const diary = await openDiary({ ...ENTRY, confidential: true })
  await diary.press('更正')
  await diary.fill('听到什么', '想搬去姐姐家')
  await diary.submit()
  expect(await diary.sent('/corrections')).toMatchObject({ heard: '想搬去姐姐家', confidential: true })
})
