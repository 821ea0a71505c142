/** What the register says of an election's people, on its screens and sheets (居委会组织法, articles 8, 15 and 19). */
import { afterEach, expect, test, vi } from 'vitest'
import { nextTick, reactive } from 'vue'
import voteView from '../../tests/support/answers/governance.vote_view.json'
import type { ElectionDesk } from '../src/api/types'
import SigningList from '../src/decisions/boxes/prints/SigningList.vue'
import Mandates from '../src/elections/mandates/Mandates.vue'
import { listDoubtful } from '../src/elections/register/doubts'
import HousemateNotes from '../src/elections/register/HousemateNotes.vue'
import CandidatesForm from '../src/elections/round/CandidatesForm.vue'
import TakeOfficeForm from '../src/elections/TakeOfficeForm.vue'
import { account } from '../src/session/session'
import { typeInto, within } from './controls'
import { openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor, waitUntil } from './waiting'

afterEach(() => vi.dynamicImportSettled())

const NOTHING = { items: [] }
const vote = { ...voteView, vote_id: 'v', state: 'roll_frozen', candidates: [{ code: 'c01', name: '赵文斌' }] }
const pair = (name: string, other: string, are_relatives = true) => ({
  ...{ person_id: name, name, housemate_id: other, housemate_name: other, are_relatives },
})
const contender = (name: string, is_winner = true, departure?: string) => ({
  person_id: name,
  name,
  is_winner,
  departure,
})
const election = {
  ...{ stage: 'decided', follows_register: true, seats: [{ person_id: '主' }] },
  contenders: [
    contender('甲'),
    contender('乙'),
    contender('丙', true, 'died'),
    contender('丁'),
    contender('戊', false),
  ],
  housemates: [pair('甲', '乙'), pair('乙', '甲'), pair('丁', '戊'), pair('戊', '丁'), pair('戊', '主', false)],
} as unknown as ElectionDesk

test('article 19: a signing list marks the dead and the lapsed mandate, and says what follows', async () => {
  window.print = () => {}
  const line = {
    home_zh: '',
    home_en: '',
    names: ['赵德明', '孙桂芳'],
    departures: ['died', null],
    has_lapsed_proxy: true,
  }
  const answers = {
    '/places': NOTHING,
    '/categories': NOTHING,
    '/votes/v/boxes/signing-list': { items: [line], edition: 2 },
  }
  within(openAs('committee', SigningList, { vote, box: {} }, answers).page)
    .findButton('打印签到名册')!
    .click()
  const sheet = await waitUntil(() => document.querySelector('.print-out'))
  expect(sheet.querySelector('.signing-list > table tbody')!.textContent).toMatch(
    /赵德明【已去世】.孙桂芳\s*委托已失效/,
  )
  expect(sheet.textContent).toMatch(/本人到场的，核对身份后照常发票.*第2版/s)
})

test('article 19: no mandate is printed with a candidate as its proxy', async () => {
  const found = { items: [{ person_id: 'p', name: '赵文斌', home_zh: '', home_en: '', entitlement_id: 'e' }] }
  const { page, says } = openAs(
    'committee',
    Mandates,
    { vote: { ...vote, subject: 'election' } },
    { '/votes/v/mandates': NOTHING, '/electors/search': found },
  )
  expect(within(page).findButton('打印委托书')).toBeDefined()
  const input = page.querySelectorAll<HTMLInputElement>('input:not([type=file])')[1]!
  await typeInto(input, '赵文斌')
  ;(await waitUntil(() => within(page).findButton('赵文斌'))).click()
  await says('赵文斌是候选人，不能接受委托')
  expect(within(page).findButton('打印委托书')).toBeUndefined()
})

test('articles 8 and 15: each pair of housemates is named once, with what follows', () => {
  const notes = [...openAs('committee', HousemateNotes, { election }).page.querySelectorAll('p')].map(
    each => each.textContent,
  )
  expect(notes).toEqual([
    expect.stringMatching(/戊和主同户.*主须退出/),
    expect.stringMatching(/甲和乙是近亲属.*不能同时/),
  ])
})

test('article 15: a refused nomination names the member whose relative the register knows, until he leaves', async () => {
  const candidates = ['甲', '乙'].map(name => ({ person_id: name, name, post: 'member', nominated_by: 'party' }))
  const seats = reactive([{ person_id: 'm', name: '安永和' }])
  const { page, says } = openAs('committee', CandidatesForm, {
    election: { election_id: 'e', community: 'c02', seats, candidates },
    vote: { ...vote, posts: [{ post: 'member', seats: 1 }] },
  })
  fakeServer(() => json({ code: 'conflict', title: '', fields: { member: 'm' } }, 409))
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await says('候选人中有安永和的近亲属')
  seats.pop()
  await nextTick()
  expect(page.textContent).not.toContain('安永和')
})

test('article 8: the district alone says which doubtful winners take no office', async () => {
  vi.stubGlobal('confirm', () => true)
  expect(listDoubtful({ ...election, follows_register: false })).toEqual([])
  const props = { electionId: 'e', doubtful: listDoubtful(election) }
  const { page, says, bodies } = openAs('committee', TakeOfficeForm, props, { '/elections/e/office': {} })
  await says('请区指导中心核实')
  account.value = { roles: ['dispatcher'] } as typeof account.value
  await says('丙不就职')
  const [, ...ticked] = page.querySelectorAll('input')
  expect(ticked.map(each => each.required)).toEqual([false, true, true])
  for (const each of ticked) Object.assign(each, { checked: true }).dispatchEvent(new Event('change'))
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(bodies()).toEqual([{ confirmed: false, left_out: ['乙', '丙'] }]))
})
