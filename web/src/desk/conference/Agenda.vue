<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { AgendaItem } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { caseTitle } from '../../district/title'
import { formatRelative, formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { t } from './words'

const CaseBrief = defineAsyncComponent(() => import('../queue/CaseBrief.vue'))

/** The items of an agenda; each opens the case that it is about. */
defineProps<{ items: AgendaItem[] }>()
defineSlots<{ default(given: { item: AgendaItem }): unknown }>()
const open = ref('')
/** The agenda has the words of its first items; those of the others are read from their cases when they are shown. */
const AT_ONCE = 10
const most = ref(AT_ONCE)
</script>

<template>
  <ol>
    <li v-for="item in items.slice(0, most)" :key="item.item_id">
      <CaseBrief v-if="open === item.item_id || item.excerpt == null" :id="item.case_id" :short="open !== item.item_id" />
      <h3 v-else>{{ caseTitle(item.excerpt, item.category) }}</h3>
      <p class="soft">{{ [nameOfCode(item.category), nameOfCode(item.community), item.number, t.escalated(formatRelative(Date.parse(item.escalated_at)))].join(' · ') }}</p>
      <p v-if="item.outcome" class="outcome">{{ item.lead ? t.adopted(nameOfCode(item.lead), formatFullDate(item.due_on!)) : t.declined }}</p>
      <p v-if="item.text">{{ item.text }}</p>
      <button type="button" class="button plain see" :aria-expanded="open === item.item_id" @click="open = open === item.item_id ? '' : item.item_id">{{ open === item.item_id ? t.hide : t.seeCase }}</button>
      <slot :item="item" />
    </li>
  </ol>
  <button v-if="items.length > most" type="button" class="button" @click="most += AT_ONCE">{{ words.showMore }}</button>
</template>

<style scoped>
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-4) 0;
  border-top: 1px solid var(--line);
}
h3 {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.outcome {
  color: var(--river);
  font-weight: 600;
}
.see {
  justify-self: start;
  padding: 0;
}
</style>
