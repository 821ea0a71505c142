<script setup lang="ts">
import { ref } from 'vue'
import type { AgendaItem } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import AgendaCase from './AgendaCase.vue'
import { t } from './words'

/** Lists agenda items. */
defineProps<{ items: AgendaItem[] }>()
defineSlots<{ default(props: { item: AgendaItem }): unknown }>()
/** The server sends excerpts for the first page only. Later items load their case when shown. */
const PAGE_SIZE = 10
const visibleCount = ref(PAGE_SIZE)
</script>

<template>
  <ol>
    <li v-for="item in items.slice(0, visibleCount)" :key="item.item_id">
      <AgendaCase :item="item" class="agenda-case" />
      <p v-if="item.outcome" class="outcome">
        {{ item.lead ? t.adopted(nameOfCode(item.lead), formatFullDate(item.due_on!)) : t.declined }}
      </p>
      <p v-if="item.text">{{ item.text }}</p>
      <slot :item="item" />
    </li>
  </ol>
  <button v-if="items.length > visibleCount" type="button" class="button" @click="visibleCount += PAGE_SIZE">
    {{ words.showMore }}
  </button>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
}
.agenda-case {
  width: auto;
  margin: 0 calc(-1 * var(--gap-3));
}
.outcome {
  color: var(--river);
  font-weight: 600;
}
</style>
