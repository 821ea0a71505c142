import { beforeEach, expect, test, vi } from 'vitest'
import { defineComponent, type Component } from 'vue'
import { url } from '../src/api/routes'
import Organisation from '../src/desk/organisation/Organisation.vue'
import Offers from '../src/phone/party/Offers.vue'
import { account } from '../src/session/session'
import { localDay } from '../src/time/calendar'
import { within } from './controls'
import { mount, newPage } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

const frame = vi.hoisted(() => () => ({ default: onlyContent() }))
vi.mock('../src/desk/Panes.vue', frame)
vi.mock('../src/phone/Frame.vue', frame)
// All test files share these prototypes, and only spies are restored.
beforeEach(() => {
  vi.spyOn(HTMLDialogElement.prototype, 'showModal').mockReturnValue()
  vi.spyOn(HTMLDialogElement.prototype, 'close').mockReturnValue()
  // happy-dom divides in floating point, so that no amount is a multiple of 0.01.
  vi.spyOn(ValidityState.prototype, 'stepMismatch', 'get').mockReturnValue(false)
})

function onlyContent(): Component {
  return defineComponent({ inheritAttrs: false, setup: (_, context) => () => context.slots.default?.() })
}

/** Show a page to somebody of the community c02. `answers` are by the beginning of their paths. */
function open(component: Component, part: string, role: string, answers: Record<string, object>) {
  account.value = { account_id: part, community: 'c02', roles: [role] } as typeof account.value
  history.replaceState(null, '', `#${part}`)
  const { received } = fakeServer(({ method, path }) => {
    const found = Object.entries(answers).find(([start]) => path.startsWith(start))
    return json(method === 'GET' ? (found?.[1] ?? { items: [] }) : {})
  })
  const page = newPage()
  mount(page, component)
  const { says, press, fill, tick, submit } = within(page)
  const lastSent = () => received.filter(({ method }) => method === 'POST').pop()
  return {
    says,
    press,
    hasSent: (path: string, body: object) => waitFor(() => expect(lastSent()).toMatchObject({ path, body })),
    /** Fill the form in by its labels, and send it. `true` ticks a box. */
    async submit(typed: Record<string, string | true>) {
      for (const [label, value] of Object.entries(typed)) await (value === true ? tick(label) : fill(label, value))
      await submit()
    },
  }
}

const VOUCHER = { 依据: '记字第1号' }
const books = {
  '/communities/c02/books': {
    funds: [10_999_990, 2000].map((closing_fen, at) => ({
      fund: ['work', 'task'][at],
      opening_fen: 0,
      received_fen: 0,
      paid_fen: 0,
      closing_fen,
    })),
    budget_fen: 0,
    tasks: [{ task_id: 't', text: '调解', funding_fen: 120_050, funding_on: localDay(), arrived_fen: 0, left_fen: 0 }],
    items: [{ entry_id: 'e', kind: 'spending', fund: 'work', amount_fen: -48_010, payee: '西门五金店' }],
  },
}

test('a committee sees the sum of its funds, and records in fen the money that came for a task', async () => {
  const { says, press, submit, hasSent } = open(Organisation, 'funds', 'committee', books)
  for (const text of ['110,019.90', '1,200.50', '西门五金店']) await says(text)
  await press('登记到账')
  await submit({ 金额: '800.10', ...VOUCHER })
  await hasSent('/tasks/t/arrivals', { amount_fen: 80_010, document: '记字第1号' })
})

test('a payment to a person is sent as one, so that only its amount is public', async () => {
  const { press, submit, hasSent } = open(Organisation, 'funds', 'committee', books)
  await press('登记支出')
  await submit({ 金额: '300', 用途: '慰问', 收款方: '欧阳大娘', 付给个人: true, ...VOUCHER })
  await hasSent('/funds/payments', { amount_fen: 30_000, fund: 'work', payee: '欧阳大娘', to_person: true })
})

const SOON = localDay(45)
const agreements = (state: string) => ({
  '/agreements': {
    kept: 1,
    due: 2,
    items: [
      {
        agreement_id: 'a',
        state,
        starts_on: localDay(),
        ends_on: SOON,
        days_left: 45,
        pledges: [{ commitment_id: 'p', about: '开放操场', due_on: SOON, state: 'open' }],
      },
    ],
  },
})

test('a clerk drafts an agreement with a promise, and records that it was signed', async () => {
  const { press, submit, hasSent } = open(Organisation, 'agreements', 'clerk', agreements('draft'))
  await press('起草协议')
  await submit({ 共建单位: '第一小学', 联系人: '校办公室', 到期日期: SOON, 做什么: '开放操场', 完成期限: SOON })
  await hasSent('/agreements', { unit: '第一小学', ends_on: SOON, pledges: [{ about: '开放操场', due_on: SOON }] })
  await press('双方已签署')
  await hasSent('/agreements/a/signatures', {})
})

test('a running agreement says when it ends and what was kept, and takes a kept promise', async () => {
  const { says, press, hasSent } = open(Organisation, 'agreements', 'clerk', agreements('running'))
  for (const text of ['还有45天到期', '到期的2个事项办到了1个']) await says(text)
  await press('已办到')
  await hasSent('/agreements/a/pledges/p', {})
})

const party = {
  '/me/offices': { is_secretary: true },
  '/party': {
    organisation: 'c02',
    is_community: true,
    used: 0,
    branches: [],
    groups: [],
    offers: ['offered', 'active'].map(state => ({ offer_id: state, state, services: [] })),
  },
  [url('/reference/places', { parent: 'c02' })]: {
    items: ['一', '二', '三'].map(code => ({ code, name_zh: `第${code}网格` })),
  },
}

test('a secretary takes an offer up, and records a service', async () => {
  const { press, submit, hasSent } = open(Organisation, 'party', 'clerk', party)
  await press('接收')
  await hasSent('/party/offers/offered/acceptance', {})
  await press('登记服务')
  await submit({ 做了什么: '修电扇', 分钟: '90' })
  await hasSent('/party/offers/active/services', { what: '修电扇', minutes: 90 })
})

test('a secretary puts a branch on grids', async () => {
  const { press, submit, hasSent } = open(Organisation, 'party', 'clerk', party)
  await press('设立支部')
  await submit({ 名称: '小区党支部', 第一网格: true, 第三网格: true })
  await hasSent('/party/units', { name: '小区党支部', places: ['一', '三'] })
})

test('a member makes an offer, and names their own organisation', async () => {
  const { submit, hasSent } = open(Offers, '', 'resident', { '/party/offers': { homes: ['SFJ'], items: [] } })
  await submit({ 我能做什么: '会修电扇', 怎么联系我: '周末打电话', 所在单位党组织: 'SFJ' })
  await hasSent('/party/offers', { offer: '会修电扇', reach: '周末打电话', home: 'SFJ', certificate: null })
})
