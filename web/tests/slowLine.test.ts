import { expect, test } from 'vitest'
import { effectScope } from 'vue'
import { requestEarly } from '../src/api/pageLoad'
import { useQuery } from '../src/api/query'
import { url } from '../src/api/routes'
import HouseholdPicker from '../src/care/round/HouseholdPicker.vue'
import AskPlace from '../src/case/steps/AskPlace.vue'
import SheetImport from '../src/desk/tickets/SheetImport.vue'
import { openOutbox } from '../src/outbox/outbox'
import { chooseFiles, typeInto } from './controls'
import { openAs } from './pages'
import { fakeServer, json, offline, refusal } from './server'

test('the choice of a household has its place before the households have come', () => {
  const { page } = openAs('committee', HouseholdPicker, { modelValue: 'h', label: '哪一户' })
  expect(page.textContent).toBe('哪一户正在读取…')
})

test('queries that open together share a request, and a later one asks again', async () => {
  let asked = 0
  fakeServer(() => json({ items: [], asked: ++asked }))
  const scope = effectScope()
  const open = () => scope.run(() => useQuery(() => '/round/homes').data)!
  const together = [open(), open()]
  await expect.poll(() => together.map(each => each.value)).toMatchObject([{ asked: 1 }, { asked: 1 }])
  const later = open()
  await expect.poll(() => later.value).toMatchObject({ asked: 2 })
  scope.stop()
})

test("a danger's place is called noted only once it has arrived", async () => {
  ;(await import('../src/api/call')).callAs('anna')
  await openOutbox('anna')
  const { page, says } = openAs('committee', AskPlace, { of: 'gas', isMissing: true })
  let answer: (response: Response) => void
  const response = new Promise<Response>(resolve => (answer = resolve))
  fakeServer(() => response)
  const field = page.querySelector<HTMLInputElement>('#where')!
  await typeInto(field, '3号楼101')
  page.querySelector('form')!.dispatchEvent(new Event('submit'))
  await says('位置还没有送达：3号楼101')
  answer!(json({ case_id: 'gas' }))
  await says('已记下位置：3号楼101')
})

test('an import whose first answer is lost says that rows may have gone in', async () => {
  const { page, says } = openAs('committee', SheetImport, { kind: 'tickets' })
  const server = fakeServer(() =>
    json({ rows: 60, new: 60, missing: [], columns: {}, headings: [], faults: [], samples: [], dangers: [] }),
  )
  const field = page.querySelector<HTMLInputElement>('#sheet')!
  await chooseFiles(field, new File(['1'], 'tickets.csv'))
  await says('导入60行')
  expect(page.textContent).not.toContain('可能已经导入了一部分')
  server.handler = () => refusal(504, 'timeout')
  page.querySelector<HTMLButtonElement>('.button.main')!.click()
  await says('可能已经导入了一部分')
})

test('a query takes the answer to an early request, and asks again when it is refreshed', async () => {
  const address = url('/cards/{code}', { code: 'a1' })
  const server = fakeServer(() => json({ code: `answer ${server.received.length}` }))
  requestEarly(address)
  const query = effectScope().run(() => useQuery(() => address))!
  await expect.poll(() => query.data.value?.code).toBe('answer 1')
  expect(server.received).toHaveLength(1)
  await query.refresh()
  expect(query.data.value?.code).toBe('answer 2')
})

test('a query asks again if its early request has failed', async () => {
  const address = url('/cards/{code}', { code: 'b2' })
  const server = fakeServer(() => (server.received.length > 1 ? json({ code: 'b2' }) : offline()))
  requestEarly(address)
  const query = effectScope().run(() => useQuery(() => address))!
  await expect.poll(() => query.data.value?.code).toBe('b2')
})
