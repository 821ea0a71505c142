import { expect, test, vi } from 'vitest'
import { api } from '../src/api/client'
import type { Account } from '../src/api/types'
import { account, refreshReferenceData, signOut } from '../src/session/session'
import { loadLocal } from '../src/storage/store'

test('an answer that arrives after signing out does not store the account again', async () => {
  account.value = { account_id: 'a1', roles: ['resident'] } as Account
  let arrive = () => {}
  const late = new Promise(done => (arrive = () => done({ account: account.value, items: [] })))
  vi.spyOn(api, 'get').mockReturnValue(late as never)
  vi.spyOn(api, 'delete').mockResolvedValue(undefined as never)
  vi.spyOn(location, 'assign').mockReturnValue()

  const refreshing = refreshReferenceData()
  await signOut()
  arrive()
  await refreshing

  expect(await loadLocal('learntAt')).toBeDefined()
  expect(await loadLocal('account')).toBeUndefined()
})
