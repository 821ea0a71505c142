import { ref } from 'vue'
import { useAction } from '../../api/action'
import { Problem } from '../../api/call'
import type { PhoneRevealed } from '../../api/types'

/** Fetch a reporter's phone number on request. It is never stored on the device. */
export function useReporterPhone(fetchContact: () => Promise<PhoneRevealed>, noPhoneMessage: () => string) {
  const contact = ref<PhoneRevealed>()
  const lookup = useAction()
  function onError(error: unknown) {
    if (error instanceof Problem && ['reporter_unknown', 'no_phone'].includes(error.code))
      lookup.error = noPhoneMessage()
  }
  const revealPhone = () => lookup.run(async () => (contact.value = await fetchContact()), onError)
  return { contact, lookup, revealPhone }
}
