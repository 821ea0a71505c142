<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api } from '../api/client'
import { url } from '../api/routes'
import type { WatchContacts, WatchView } from '../api/types'
import { t } from './words'

/** Whom to ring about the alarm of a watch. The numbers are fetched on request, and never stored. */
const props = defineProps<{ of: WatchView; caseId?: string | null | undefined }>()

const found = ref<WatchContacts>()
const asking = useAction()
const show = () =>
  asking.run(async () => {
    const body = { case_id: props.caseId ?? null }
    found.value = await api.post(url('/watches/{commitment_id}/contacts', props.of), body)
  })
</script>

<template>
  <div class="contacts unprinted">
    <ul v-if="found" :aria-label="t.whomToRing">
      <li v-for="(each, index) in found.items" :key="index">
        <span><span class="soft">{{ t.contactRoles[each.role] }}</span> {{ each.name }}</span>
        <a v-if="each.phone" class="button" :href="`tel:${each.phone}`">{{ t.ringContact(each.phone) }}</a>
        <span v-else class="soft">{{ t.noPhone }}</span>
      </li>
    </ul>
    <button v-else type="button" class="button" :disabled="asking.busy" @click="show">{{ t.whomToRing }}</button>
    <p v-if="asking.error" class="fault" role="alert">{{ asking.error }}</p>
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
