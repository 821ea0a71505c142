import { ref, watch } from 'vue'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import type { CallerFound } from '../../api/types'
import { account } from '../../session/session'

/** Whose phone it is, as far as is on record. */
export type Holder = CallerFound | 'several' | null

/** Find out who has a phone; their name tells residents apart who share it. */
export async function holderOf(phone: string, name = ''): Promise<Holder> {
  try {
    return await api.post('/people/callers', { phone, ...(name && { name }) })
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    if (error.code === 'several_persons') return 'several'
    if (error.status === 404) return null
    throw error
  }
}

/** Return for whom to report: the resident, or whoever is noted now. */
export async function callerOf(holder: Holder, phone: string, name: string, key: string): Promise<string> {
  const found = holder === 'several' && name ? await holderOf(phone, name) : holder
  if (found && found !== 'several') return found.account_id
  return (await api.post('/people/callers/notes', { phone, ...(name && { name }) }, { key })).caller
}

/** Who is on the line. It outlasts a look at another tab, but is never stored on the device. */
export const caller = ref({ phone: '', name: '', isOther: false })
export const hangUp = (): void => void (caller.value = { phone: '', name: '', isOther: false })
watch(() => account.value?.account_id, hangUp)
