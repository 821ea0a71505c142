<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { OrderView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { t } from './words'

/** A department's notes, where its crew sees them before it sets out. */
const props = defineProps<{ order: OrderView }>()

const colleagues = read(() => '/department/colleagues').answer
const notes = read(() => url('/department/orders/{order_id}/notes', props.order)).answer
const nameOf = (id: string | null | undefined) => colleagues.value?.items.find(each => each.account_id === id)?.name
</script>

<template>
  <section v-if="notes?.items.length" class="card stack unprinted" :aria-label="t.crewNotes">
    <h2>{{ t.crewNotes }}</h2>
    <div v-for="each in notes.items" :key="each.note_id">
      <p>{{ each.text }}</p>
      <p class="soft">{{ nameOf(each.by) }} {{ formatDateTime(each.at) }}</p>
    </div>
  </section>
</template>

<style scoped>
p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
