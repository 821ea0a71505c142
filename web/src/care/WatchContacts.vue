<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { WatchContacts, WatchView } from '../api/types'
import { t } from './words'

/** The people to call about a missed check-in. Their numbers are fetched on request and never stored. */
const props = defineProps<{ of: WatchView; caseId?: string | null | undefined }>()

const contacts = ref<WatchContacts>()
const loading = useAction()
const loadContacts = () =>
  loading.run(async () => {
    const body = { case_id: props.caseId ?? null }
    contacts.value = await api.post(url('/watches/{commitment_id}/contacts', props.of), body)
  })
</script>

<template>
  <div class="contacts unprinted">
    <ul v-if="contacts" :aria-label="t.whomToRing">
      <li v-for="(contact, index) in contacts.items" :key="index">
        <span>
          <span class="soft">{{ t.contactRoles[contact.role] }}</span>
          {{ contact.name }}
        </span>
        <a v-if="contact.phone" class="button" :href="`tel:${contact.phone}`">{{ t.ringContact(contact.phone) }}</a>
        <span v-else class="soft">{{ t.noPhone }}</span>
      </li>
    </ul>
    <button v-else type="button" class="button" :disabled="loading.busy" @click="loadContacts">
      {{ t.whomToRing }}
    </button>
    <p v-if="loading.error" class="fault" role="alert">{{ loading.error }}</p>
    <p v-else class="soft">{{ t.contactsRecorded }}</p>
  </div>
</template>

<style scoped>
.contacts,
ul {
  display: grid;
  gap: var(--gap-2);
  max-width: 28rem;
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-1) var(--gap-3);
}
li .button {
  width: auto;
}
</style>
