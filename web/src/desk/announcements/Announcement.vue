<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { EndAnnouncementLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { AnnouncementView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** One announcement, and while it goes on the form that ends it. */
const { shown } = defineProps<{ shown: AnnouncementView }>()
const emit = defineEmits<{ ended: [] }>()
const text = ref('')
const ending = useAction()
const end = () =>
  ending.run(() =>
    api.post(url('/announcements/{announcement_id}/end', shown), { text: text.value }).then(() => emit('ended')),
  )
</script>

<template>
  <li class="card">
    <p class="soft">
      <strong :class="{ running: !shown.ended_at }">{{ shown.ended_at ? t.over : t.running }}</strong>
      · {{ [formatDateTime(shown.made_at), ...shown.places.map(localized), t.sent(shown.persons), shown.public && t.isPublic].filter(Boolean).join(' · ') }}
    </p>
    <p>{{ shown.text }}</p>
    <p v-if="shown.ended_at" class="soft">{{ formatDateTime(shown.ended_at) }} · {{ shown.ending }}</p>
    <form v-else @submit.prevent="end">
      <input v-model="text" class="input" v-bind="EndAnnouncementLimits.text" required :aria-label="t.ending" :placeholder="t.ending">
      <button class="button" :disabled="ending.busy">{{ t.end }}</button>
    </form>
    <ErrorMessage :error="ending.error" />
  </li>
</template>

<style scoped>
.card {
  gap: var(--gap-2);
  overflow-wrap: anywhere;
}
.running {
  color: var(--lantern);
}
form {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
</style>
