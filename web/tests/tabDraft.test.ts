import { expect, test, vi } from 'vitest'

/** Load the page in a tab, and return the title of its draft and a function that leaves the page. */
async function load(session: object) {
  const tab = new EventTarget()
  vi.resetModules()
  vi.stubGlobal('sessionStorage', session)
  vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab))
  const { inThisTab } = await import('../src/forms/tab')
  return { title: inThisTab('matter '), leave: () => tab.dispatchEvent(new Event('pagehide')) }
}

test('each open tab has its own draft, which outlasts reloading and closing', async () => {
  const session = {}
  const [first, second, duplicate] = [await load({}), await load(session), await load({ ...session })]
  expect(new Set([first.title, second.title, duplicate.title]).size).toBe(3)
  first.leave()
  second.leave()
  expect((await load(session)).title).toBe(second.title)
  expect([first.title, (await load({})).title]).toEqual(['matter ', 'matter '])
})
