import { expect, test } from 'vitest'
import PhonesPane from '../src/desk/phones/PhonesPane.vue'
import TaskPane from '../src/desk/tasks/TaskPane.vue'
import UpdatePane from '../src/desk/updates/UpdatePane.vue'
import { pressKeys, typeInto } from './controls'
import { AT, openPane } from './panes'
import { waitFor, waitUntil } from './waiting'

async function fillAndSend(page: Element, selector: string, text: string) {
  const field = await waitUntil(() => page.querySelector<HTMLInputElement>(selector))
  await typeInto(field, text)
  field.form!.dispatchEvent(new Event('submit'))
}

test('N declines the update that the row names', async () => {
  const details = { kind: 'death', household: 'h', on: '2026-03-01', name: '张桂兰' }
  const update = { update_id: 'c', state: 'waiting', details, submitted_at: AT, due_at: AT, matches: [] }
  const { page, button, posted, onDone } = openPane('clerk', UpdatePane, {
    '/register-updates?update_id=c': { items: [update] },
    '/register-updates/c/refusal': { state: 'declined' },
  })
  await button('退回')
  pressKeys('n')
  await fillAndSend(page, 'form input', '只是住院')
  await waitFor(() => expect(onDone).toHaveBeenCalled())
  expect(posted()).toContainEqual(['/register-updates/c/refusal', { reason: '只是住院' }])
})

test('the phone numbers are done once the last is confirmed', async () => {
  const pending = { items: [{ change_id: 'x', person: { person_id: 'p', name: '张**' }, changed_at: AT }] }
  const { page, button, posted, onDone } = openPane('inspector', PhonesPane, {
    '/phones/changes?pending=true&limit=20': pending,
  })
  ;(await button('核实')).click()
  pending.items = []
  await fillAndSend(page, '[type=tel]', '19900000077')
  await waitFor(() => expect(onDone).toHaveBeenCalled())
  expect(posted()).toEqual([['/phones/confirmations', { person_id: 'p', phone: '19900000077', checked: 'at_centre' }]])
})

test('a delegated task is reported as done in its pane', async () => {
  const task = { task_id: 'c', text: '核对名单', due_on: '2099-01-01', funding_fen: 0, reports: [] }
  const { page, button, posted, onDone } = openPane('committee', TaskPane, { '/tasks/own': { items: [task] } })
  ;(await button('报告办完')).click()
  await fillAndSend(page, 'form textarea', '已核对')
  await waitFor(() => expect(onDone).toHaveBeenCalled())
  expect(posted()).toHaveLength(1)
})
