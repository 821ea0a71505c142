/** Private words are planted in all that a sheet is given, and searched for on the paper that others get. */
import { expect, test } from 'vitest'
import OutcomeSheet from '../src/case/mediation/OutcomeSheet.vue'
import OrderSlip from '../src/desk/orders/OrderSlip.vue'
import Receipt from '../src/desk/window/Receipt.vue'
import { within } from './controls'
import { openAs } from './pages'
import { AT, caseView } from './panes'

const SECRET = '欧阳骁骅骐'
const DISTRICT = { name_zh: '矿区', phones: [] }

async function print({ press }: ReturnType<typeof openAs>, button: string) {
  window.print = () => {}
  await press(button)
  return (await within(document.body).find('.print-out')).textContent
}

test.each(['agreed_in_writing', 'agreed_orally', 'not_agreed'])(
  'the paper that the other party keeps has nothing that was said to the mediator (%s)',
  async finding => {
    const said = { text: SECRET, address: SECRET, question: SECRET, answer: SECRET, additions: [{ text: SECRET }] }
    const props = {
      view: { proceeding: { mediation: { meetings: [{ on: '2026-03-05', text: SECRET }] } } },
      caseView: caseView(said),
      conclusion: { finding, department: 'COM', on: '2026-03-09' },
      ...{ persons: {}, mediatorName: '', facts: '楼上漏水', text: '七日内重做防水' },
    }
    const paper = await print(openAs('committee', OutcomeSheet, props, { '/district': DISTRICT }), '打印')
    expect(paper).toContain('七日内重做防水')
    expect(paper).not.toContain(SECRET)
  },
)

test.each([true, false])(
  'the window’s receipt has the words and the place unless they are secret (%s)',
  async isSecret => {
    const receipt = { case: { number: 'N-1' }, at: AT, kind: 'report', text: SECRET, where: SECRET, isSecret }
    const page = openAs(
      'clerk',
      Receipt,
      { receipt },
      { '/offices/c02': { centre: { name: {} } }, '/district': DISTRICT },
    )
    const paper = await print(page, '打印')
    expect([paper.includes('N-1'), paper.includes(SECRET)]).toEqual([true, !isSecret])
  },
)

test('no reporter is asked to sign the order slip, which has staff’s notes', async () => {
  const order = { order_id: 'o', number: 'N-1', department: 'CGJ', category: '0202', co_handlers: [], cycle: 1 }
  openAs('department', OrderSlip, { order, place: '', lines: [] }, { '/district': DISTRICT })
  const signed = await within(document.body).find('.paper .signed')
  expect(signed.textContent).toContain('经办人签字')
  expect(signed.textContent).not.toContain('上报人')
})
