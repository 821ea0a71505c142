import { ref, watch } from 'vue'
import { Problem } from '../../api/call'
import { api, type WithBody } from '../../api/client'
import type { CallerFound } from '../../api/types'
import { account } from '../../session/session'

export type PhoneOwner = CallerFound | 'several' | null

/** Look up a phone number in the register. The name distinguishes residents who share one. */
export async function findPhoneOwner(phone: string, name = ''): Promise<PhoneOwner> {
  try {
    return await api.post('/people/callers', { phone, ...(name && { name }) })
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    if (error.code === 'several_persons') return 'several'
    if (error.status === 404) return null
    throw error
  }
}

/** Return the id to report under: the resident's account, or a new caller record. */
export async function findOrCreateCaller(
  owner: PhoneOwner,
  phone: string,
  name: string,
  post: WithBody<'post'>,
): Promise<string> {
  const match = owner === 'several' && name ? await findPhoneOwner(phone, name) : owner
  if (match && match !== 'several') return match.account_id
  return (await post('/people/callers/notes', { phone, ...(name && { name }) })).caller
}

/**
 * The current caller. Survives navigation, but is never stored on the device.
 * `isOther`: the caller is not the resident registered under this phone number.
 */
export const caller = ref({ phone: '', name: '', isOther: false })
export const clearCaller = (): void => void (caller.value = { phone: '', name: '', isOther: false })
watch(() => account.value?.account_id, clearCaller)
