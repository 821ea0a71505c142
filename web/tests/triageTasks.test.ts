import { expect, test } from 'vitest'
import { defineComponent } from 'vue'
import { useTasks } from '../src/desk/triage/tasks'
import { show } from './committeeDesk'
import { waitFor } from './waiting'

const OverdueTasks = defineComponent(() => {
  const tasks = useTasks()
  return () => tasks.value.map(task => task.danger).join()
})

test.each([
  [[false, false, true], 'true,false'],
  [[true, false, true, true], 'true,true,true'],
])('the queue limits unsigned orders, but lists every danger first (%s)', async (dangers, expected) => {
  const items = dangers.map((danger, id) => ({ order_id: `${id}`, state: 'offered', department: 'CGJ', danger }))
  const { page } = show(OverdueTasks, {}, { '/orders?waiting=signature&order=due&limit=10': { items } })
  await waitFor(() => expect(page.textContent).toBe(expected))
})

test('a case that waits for the dispatcher needs a version only if it is confidential', async () => {
  const Kinds = defineComponent(() => {
    const tasks = useTasks()
    return () => tasks.value.map(task => task.kind).join()
  })
  const items = [true, false].map((confidential, id) => ({ case_id: `${id}`, confidential }))
  const { page } = show(Kinds, {}, { '/cases?to_redact=true&order=due': { items } })
  await waitFor(() => expect(page.textContent).toBe('redaction,release'))
})
