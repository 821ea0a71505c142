<script setup lang="ts">
import type { PersonView } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { t } from './words'

/** Lists a household's residents, with personal data masked. */
defineProps<{ people: PersonView[] }>()
const emit = defineEmits<{ choose: [key: string] }>()
</script>

<template>
  <ul>
    <li v-for="person in people" :key="person.person_id">
      <button type="button" @click="emit('choose', person.person_id)">
        <strong>{{ person.name }}</strong>
        <span>{{ t.relations[person.relation ?? ''] }}</span>
        <span>{{ t.born(person.born_in) }}</span>
        <span class="number">{{ person.phone ?? t.noPhone }}</span>
        <span v-if="person.since && !person.since_assumed" class="soft">
          {{ t.livesSince(formatFullDate(person.since)) }}
        </span>
      </button>
    </li>
  </ul>
</template>

<style scoped>
li {
  border-top: 1px solid var(--line);
}
li:last-child {
  border-bottom: 1px solid var(--line);
}
button {
  display: grid;
  align-items: baseline;
  width: 100%;
  min-height: var(--touch);
  padding: var(--gap-3) var(--gap-2);
  border: 0;
  background: none;
  gap: 0 var(--gap-4);
  grid-template-columns: 1fr 1fr;
  text-align: left;
  cursor: pointer;
}
button:hover {
  background: var(--ground);
}
.number {
  font-variant-numeric: tabular-nums;
}
@media (min-width: 48rem) {
  button {
    grid-template-columns: minmax(4rem, 6rem) 4.5rem 5.5rem 7.5rem 1fr;
  }
  .soft {
    text-align: right;
    white-space: nowrap;
  }
}
</style>
