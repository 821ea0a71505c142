import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type Component, nextTick } from 'vue'
import { callAs, signedOut } from '../src/api/call'
import Invitation from '../src/desk/accounts/Invitation.vue'
import IssuedInvitation from '../src/desk/accounts/IssuedInvitation.vue'
import Departments from '../src/desk/departments/Departments.vue'
import { t as departments } from '../src/desk/departments/words'
import StaffFile from '../src/desk/staffing/StaffFile.vue'
import { t } from '../src/desk/staffing/words'
import { t as accounts } from '../src/desk/words'
import { chooseFiles, typeInto } from './controls'
import { mount } from './pages'
import { fakeServer, json, refusal } from './server'
import { waitUntil } from './waiting'

const TOKEN = 'a'.repeat(43)
const appointments = [{ roles: ['dispatcher'] }, { roles: ['archivist'] }]
const person = { account_id: 'one', login: 'zhangsan', display_name: '张三', appointments }
const slip = { ...person, qr: 'data:,', expires_at: '2030-01-01T00:00:00Z' }
let unmount: (() => void) | undefined
let site: string
let answered: Promise<void>
let server: ReturnType<typeof fakeServer>

function show(component: Component, props = {}) {
  unmount?.()
  unmount = mount(document.body.appendChild(document.createElement('div')), component, props)
}
const text = () => document.body.textContent
const button = (name: string) => [...document.querySelectorAll('button')].find(each => each.textContent === name)
const found = (name: string) => waitUntil(() => !button(name)?.disabled && button(name))
const requests = (path: string) => server.received.filter(each => each.path === path)
const warns = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }))

async function makeSlip(agrees = true) {
  vi.stubGlobal('confirm', () => agrees)
  show(StaffFile)
  ;(await found(t.again(1))).click()
}

function chooseFile() {
  const input = document.querySelector('input')!
  chooseFiles(input, new File([''], 'staff.csv'))
}

function preview(list: object) {
  const { handler } = server
  server.handler = request => (request.path === '/staff-lists' ? json(list) : handler(request))
  show(StaffFile)
  chooseFile()
}

const shown = (words: string) => waitUntil(() => text()?.includes(words))

beforeEach(() => {
  callAs('operator')
  site = 'https://qiaotou.district.example'
  answered = Promise.resolve()
  server = fakeServer(async ({ path }) => {
    if (path.startsWith('/accounts')) return json({ items: [{ ...person, state: 'invited' }], next_cursor: null })
    if (path.startsWith('/reference')) return json({ items: [] })
    if (path === '/invitations/preview') return json(person)
    await answered
    if (path === '/staff-lists') return json({ faults: [], people: [{ ...person, rows: [2], outcome: 'new' }] })
    if (path === '/invitation-slips') return json({ items: [{ ...slip, link: `${site}/invitation#${TOKEN}` }] })
    return path === '/me' ? json({}) : refusal(404, 'not_found')
  })
})

afterEach(async () => {
  signedOut.value = true
  await nextTick()
})

test('slips that are made while another page is open wait to be printed, with every post', async () => {
  let answer = () => {}
  answered = new Promise(resolve => (answer = resolve))
  await makeSlip()
  show(Invitation)
  expect(warns()).toBe(true)
  answer()
  show(StaffFile)
  await found(t.print(1))
  expect(document.querySelector('.invitation-slips')?.textContent).toContain(accounts.roles.archivist)
  expect(text()).not.toContain(accounts.localLink)
})

test('leaving is warned of until somebody says that the slips are printed', async () => {
  vi.stubGlobal('print', () => {})
  await makeSlip()
  ;(await found(t.print(1))).click()
  expect(warns()).toBe(true)
  ;(await found(t.printed)).click()
  await found(t.again(1))
  expect(warns()).toBe(false)
})

test('whoever signs out and stays on the page has no slips', async () => {
  await makeSlip()
  await found(t.print(1))
  server.handler = () => refusal(401, 'unauthenticated')
  warns()
  await found(t.again(1))
  expect(text()).not.toContain(TOKEN)
})

test('a slip is not kept once its owner has a newer invitation', async () => {
  await makeSlip()
  await found(t.print(1))
  show(IssuedInvitation, {
    account: person,
    invitation: { link: null, expires_at: slip.expires_at },
    email: 'a@example.cn',
  })
  expect(warns()).toBe(false)
})

test('no slip is voided without consent', async () => {
  await makeSlip(false)
  await nextTick()
  expect(button(t.again(1))).toBeDefined()
  expect(requests('/invitation-slips')).toEqual([])
})

test.each(['http://127.0.0.1:8480', 'http://localhost', 'http://[::1]:8480'])('%s is warned of', async address => {
  site = address
  await makeSlip()
  await found(t.print(1))
  expect(text()).toContain(accounts.localLink)
  show(IssuedInvitation, { account: person, invitation: { ...slip, link: `${site}/invitation#${TOKEN}` }, email: '' })
  expect(text()).toContain(accounts.localLink)
})

test('there is no button to press before the preview of a file', async () => {
  show(StaffFile)
  expect(document.querySelector('.staff-file > :not(section) button')).toBeNull()
  chooseFile()
  await nextTick()
  expect(document.querySelector('.staff-file > :not(section) button')).toBeNull()
  await found(t.load(1))
  expect(requests('/staff-lists').map(({ body }) => (body as FormData).get('dry_run'))).toEqual(['true'])
})

test.each([
  [TOKEN, true],
  [TOKEN.slice(1), false],
  ['', false],
])('a link that ends in #%s is whole: %s', (token, isWhole) => {
  location.hash = token
  show(Invitation)
  expect(text()?.includes(accounts.noInvitation)).toBe(!isWhole)
})

test('the form opens when the link is completed in the address bar', async () => {
  location.hash = TOKEN.slice(1)
  show(Invitation)
  location.hash = TOKEN
  dispatchEvent(new Event('hashchange'))
  await found(accounts.setAndSignIn)
})

test('an invitation says whose it is, and a wrong one what to do', async () => {
  location.hash = TOKEN
  show(Invitation)
  await shown(accounts.invitee('张三', 'zhangsan'))
  server.handler = () => refusal(404, 'not_found')
  show(Invitation)
  await shown(accounts.wrongInvitationHow)
  expect(button(accounts.setAndSignIn)).toBeUndefined()
})

test('only the unlisted posts that are ticked for this file are ended', async () => {
  const unlisted = ['one', 'two', null].map((key, n) => ({
    key,
    appointment: { roles: ['clerk'], community: `c${n}` },
  }))
  preview({ faults: [], people: [{ ...person, rows: [2], outcome: 'known', unlisted }] })
  ;(await found(t.chooseAll)).click()
  await found(t.loadAndEnd(0, 2))
  chooseFile()
  await found(t.chooseAll)
  expect(document.querySelector('.list .main')).toBeNull()
  document.querySelector<HTMLInputElement>('[value=two]')!.click()
  ;(await found(t.loadAndEnd(0, 1))).click()
  await shown(t.kept)
  expect(requests('/staff-lists').map(({ body }) => (body as FormData).get('ending'))).toEqual([null, null, 'two'])
})

test('equal faults are said once, with their rows', async () => {
  const faults = ['same', 'other', 'same'].map((zh, n) => ({ row: n + 2, display_name: '', zh, en: zh }))
  preview({ faults, people: [] })
  await shown(t.faults(3))
  const listed = [...document.querySelectorAll('.faults li')].map(each => each.textContent?.match(/same|other|\d/g))
  expect(listed.map(String)).toEqual(['same,2,4', 'other,3'])
})

test('a department with a doubted name is added once it is called a different one', async () => {
  const doubt = { code: 'unfit_reference', fields: { like: '城市管理局' } }
  server.handler = ({ method }) => (method === 'GET' ? json({ items: [], next_cursor: null }) : json(doubt, 422))
  show(Departments)
  const input = document.querySelector('input')!
  await typeInto(input, '区城管局')
  document.querySelector('form')!.dispatchEvent(new Event('submit'))
  ;(await found(departments.addDistinct)).click()
  await found(departments.addDistinct)
  expect(requests('/departments').flatMap(({ body }) => body ?? [])).toEqual([
    { name_zh: '区城管局', distinct: false },
    { name_zh: '区城管局', distinct: true },
  ])
})

/** Import one person, whose account is opened although the answer is lost. */
async function loseImport() {
  const { handler } = server
  let isOpened = false
  server.handler = request => {
    if (request.path.startsWith('/accounts') && !isOpened) return json({ items: [], next_cursor: null })
    if (request.path !== '/staff-lists') return handler(request)
    if (isOpened) return json({ faults: [], people: [{ ...person, rows: [2], outcome: 'known' }] })
    isOpened = (request.body as FormData).get('dry_run') === 'false'
    return isOpened ? refusal(504, 'no_answer') : handler(request)
  }
  show(StaffFile)
  chooseFile()
  ;(await found(t.load(1))).click()
  await waitUntil(() => document.querySelector('.list [role=alert]'))
}

test('an import that is repeated after a lost answer counts its accounts and makes their slips', async () => {
  await loseImport()
  ;(await found(t.load(1))).click()
  await found(t.print(1))
  expect(text()).toContain(t.loaded(1, 0))
})

test('a file that is chosen again after a lost answer leads to the slips', async () => {
  await loseImport()
  chooseFile()
  await found(t.again(1))
  await shown(t.knownWaiting(1))
})
