import { ref } from 'vue'
import { errorMessage } from '../../api/action'
import { caller, findPhoneOwner, type PhoneOwner } from '../calls/caller'

/** Look up the caller's phone number in the register while it is typed. A failure becomes the form's error. */
export function usePhoneLookup(form: { error: string }) {
  const phoneOwner = ref<PhoneOwner>(null)
  /** The phone whose earlier calls are shown. */
  const lookedUpPhone = ref('')

  function clearLookup(): void {
    phoneOwner.value = null
    lookedUpPhone.value = ''
  }

  async function lookUpPhone(): Promise<void> {
    const { phone } = caller.value
    clearLookup()
    form.error = ''
    if (!phone.trim()) return
    try {
      const owner = await findPhoneOwner(phone)
      // The clerk may have typed another number meanwhile.
      if (phone !== caller.value.phone) return
      phoneOwner.value = owner
      lookedUpPhone.value = phone
    } catch (error) {
      if (phone === caller.value.phone) form.error = errorMessage(error)
    }
  }
  let pendingLookup = lookUpPhone()

  /** A mobile number is looked up as soon as it is complete; other numbers when the field loses focus. */
  function onPhoneChange({ type }: Event) {
    const { phone } = caller.value
    const isCompleteMobile = /^1\d{10}$/.test(phone.replace(/[\s-]/g, ''))
    const needsLookup = type === 'input' ? isCompleteMobile : phone !== lookedUpPhone.value
    // An emptied field goes on too, which clears the last result.
    if (phone && !needsLookup) return
    caller.value.isOther = false
    pendingLookup = lookUpPhone()
  }

  return { phoneOwner, lookedUpPhone, onPhoneChange, waitForLookup: () => pendingLookup, clearLookup }
}
