import { expect, test, vi } from 'vitest'

const receipt = { case_id: 'c', number: '140303-20260302-000001', state: 'reported', cycle: 1, version: 1 }
const taken = { case: receipt, at: '2026-03-02T01:00:00Z', kind: 'report', isSecret: false }
const said = { text: '王大爷家漏水', answer: '', where: '2号楼301' }

async function load(accountId: string) {
  vi.resetModules()
  const { shallowRef } = await import('vue')
  vi.doMock('../src/session/session', () => ({ account: shallowRef({ account_id: accountId }) }))
  return (await import('../src/desk/window/matter')).lastReceipt
}

test('the last receipt outlasts a reload, without its words and for its account alone', async () => {
  ;(await load('mine')).value = { ...taken, ...said }
  expect(JSON.stringify({ ...sessionStorage })).not.toMatch(/王大爷|301/)
  expect((await load('mine')).value).toEqual({ ...taken, text: '', answer: '', where: '' })
  expect((await load('another')).value).toBeNull()
  expect(sessionStorage.length).toBe(0)
})
