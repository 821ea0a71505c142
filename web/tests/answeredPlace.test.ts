import { expect, test } from 'vitest'
import { extendAddress } from '../src/case/handling/address'
import AddToAddressButton from '../src/case/handling/AddToAddressButton.vue'
import { openAs } from './pages'
import { caseView, steps } from './panes'
import { waitFor, waitUntil } from './waiting'

test.each([
  ['', '具体位置：5号楼', '5号楼'],
  ['5号楼', '2单元\n门口', '5号楼 2单元 门口'],
  ['5号楼', '5号楼2单元', '5号楼2单元'],
  ['5号楼 2单元', '2单元', '5号楼 2单元'],
])('the address “%s” takes in the answer “%s” once', (address, answer, whole) =>
  expect(extendAddress(address, answer)).toBe(whole),
)

function offer(fields: object) {
  const view = caseView({ address: '5号楼', grid: 'g', actions: steps('correct_place'), ...fields })
  return openAs('dispatcher', AddToAddressButton, { view, text: '2单元门口' })
}

test('an answer becomes the place of the case', async () => {
  const { page, button, posted } = offer({})
  page.querySelector('dialog')!.showModal = () => {}
  ;(await button('用作地点')).click()
  ;(await waitUntil(() => page.querySelector('form'))).dispatchEvent(new Event('submit'))
  await waitFor(() => expect(posted()[0]?.[1]).toMatchObject({ address: '5号楼 2单元门口' }))
})

test.each([{ confidential: true }, { address: '5号楼 2单元门口' }])(
  'an answer is not offered as the place of %j',
  fields => expect(offer(fields).findButton('用作地点')).toBeUndefined(),
)
