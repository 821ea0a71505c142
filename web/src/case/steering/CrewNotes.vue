<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** Shows a department's internal notes to its field crew. */
const props = defineProps<{ order: OrderView }>()

const colleagues = useQuery(() => '/department/colleagues').data
const notes = useQuery(() => url('/department/orders/{order_id}/notes', props.order)).data
const colleagueName = (id: string | null | undefined) =>
  colleagues.value?.items.find(colleague => colleague.account_id === id)?.name
</script>

<template>
  <section v-if="notes?.items.length" class="card stack unprinted" :aria-label="t.crewNotes">
    <h2>{{ t.crewNotes }}</h2>
    <div v-for="note in notes.items" :key="note.note_id">
      <p>{{ note.text }}</p>
      <p class="soft">{{ colleagueName(note.by) }} {{ formatDateTime(note.at) }}</p>
    </div>
  </section>
</template>

<style scoped>
p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
