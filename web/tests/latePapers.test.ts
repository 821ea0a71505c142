import { expect, test, vi } from 'vitest'
import Counts from '../src/desk/decisions/papers/Counts.vue'
import LateConfirmation from '../src/desk/decisions/papers/LateConfirmation.vue'
import LateForm from '../src/desk/decisions/papers/LateForm.vue'
import { typeInto, within } from './controls'
import { openAs } from './pages'
import { fakeServer, json } from './server'
import { waitFor } from './waiting'

vi.mock('../src/decisions/roll/rollSearch', () => ({
  searchRoll: async (_: object, name: string) => ({ items: [{ id: name, name, electors: '王某' }], hasMore: false }),
  loadNamedRows: async (_: object, ids: string[]) => ids.map(id => ({ id, name: `${id}室`, electors: '王某' })),
}))

const VOTE = { vote_id: 'v', roll: { roll_id: 'r' } }
const BATCH = {
  vote_id: 'v',
  batch_id: 'b',
  stage: 'waiting',
  entitlement_ids: ['101', '102'],
  reason: '流动票箱晚到',
  registered_at: '2026-03-14T10:05:00Z',
}

function submit(field: HTMLInputElement, text: string) {
  typeInto(field, text)
  field.form!.dispatchEvent(new Event('submit'))
}

async function add(page: Element, address: string) {
  submit(page.querySelector('input[type=search]')!, address)
  await waitFor(() => expect(within(page).findButton(`加入 ${address}`)?.disabled).toBe(false))
  within(page).findButton(`加入 ${address}`)!.click()
  await waitFor(() => expect(within(page).findButton(`去掉 ${address}`)).toBeDefined())
  await waitFor(() => expect(within(page).findButton('查找')!.disabled).toBe(false))
}

test('an envelope whose voter has voted is named, and the others go with the same reason', async () => {
  const { page, says } = openAs('committee', LateForm, { vote: VOTE })
  const answers = [json({ code: 'participated', title: '', fields: { entitlement_id: '102' } }, 409), json({})]
  const { received } = fakeServer(() => answers.shift()!)
  for (const address of ['101', '102', '103']) await add(page, address)
  submit(page.querySelector('ol + form input')!, '流动票箱晚到')
  await says('102 王某已经投过票')
  within(page).findButton('去掉 102')!.click()
  await says('补登2个信封')
  page.querySelector<HTMLInputElement>('ol + form input')!.form!.dispatchEvent(new Event('submit'))
  await waitFor(() => expect(received[1]?.body).toEqual({ entitlement_ids: ['101', '103'], reason: '流动票箱晚到' }))
  await waitFor(() => expect(page.querySelector('ol')).toBeNull())
})

test('a colleague sees the envelopes and confirms them at once', async () => {
  const answers = { '/votes/v/late-papers/b/decision': {} }
  const { page, says, bodies } = openAs('committee', LateConfirmation, { vote: VOTE, batch: BATCH }, answers)
  await says('102室')
  await waitFor(() => expect(within(page).findButton('确认')?.disabled).toBe(false))
  within(page).findButton('确认')!.click()
  await waitFor(() => expect(bodies()).toEqual([{ confirmed: true }]))
})

test('whoever registered them can only withdraw them', async () => {
  const { page, says } = openAs('committee', LateConfirmation, { vote: VOTE, batch: { ...BATCH, mine: true } })
  await says('102室')
  expect([...page.querySelectorAll('button')].map(each => each.textContent.trim())).toEqual(['撤回'])
})

test('the counts list late envelopes with their reasons, and add up the confirmed ones', async () => {
  const late = [
    { ...BATCH, stage: 'confirmed', after_opening: true },
    { ...BATCH, batch_id: 'c', stage: 'declined', reason: '来历不明' },
  ]
  const { says } = openAs('committee', Counts, { slips: { vote_id: 'v', handed_in: 5, settled: 0, items: [], late } })
  await says('其中补登2')
  await says('补登2个，已确认，当时已开始录票：流动票箱晚到')
  await says('补登2个，未予确认：来历不明')
})
