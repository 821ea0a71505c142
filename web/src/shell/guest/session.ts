import { api } from '../../api/client'
import { deviceName } from '../device'
import { enter } from '../session'

/** Begin as a guest who leaves no phone number. */
export async function enterAsGuest(): Promise<void> {
  const opened = await api.post('/sessions/guests', { body: { device: deviceName() } })
  localStorage.lookupCode = opened.lookup_code
  await enter(opened.account)
}

export async function enterByLookupCode(code: string): Promise<void> {
  const opened = await api.post('/sessions/lookup', { body: { lookup_code: code, device: deviceName() } })
  localStorage.lookupCode = code.toUpperCase()
  await enter(opened.account)
}
