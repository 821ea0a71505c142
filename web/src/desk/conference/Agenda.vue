<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import type { AgendaItem } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { categoryLabel, nameOfCode } from '../../district/names'
import { formatRelative, formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { t } from './words'

const CaseBrief = defineAsyncComponent(() => import('../queue/CaseBrief.vue'))

/** Lists agenda items. Each expands to show its case. */
defineProps<{ items: AgendaItem[] }>()
defineSlots<{ default(props: { item: AgendaItem }): unknown }>()
const expandedId = ref('')
/** The server sends excerpts for the first page only. Later items load their case when shown. */
const PAGE_SIZE = 10
const visibleCount = ref(PAGE_SIZE)
</script>

<template>
  <ol>
    <li v-for="item in items.slice(0, visibleCount)" :key="item.item_id">
      <CaseBrief
        v-if="expandedId === item.item_id || item.excerpt == null"
        :id="item.case_id"
        :short="expandedId !== item.item_id"
      />
      <h3 v-else>{{ caseTitle(item.excerpt, item) }}</h3>
      <p class="soft">
        {{
          [
            categoryLabel(item, item.escalated_at),
            nameOfCode(item.community),
            item.number,
            t.escalated(formatRelative(Date.parse(item.escalated_at))),
          ].join(' · ')
        }}
      </p>
      <p v-if="item.outcome" class="outcome">
        {{ item.lead ? t.adopted(nameOfCode(item.lead), formatFullDate(item.due_on!)) : t.declined }}
      </p>
      <p v-if="item.text">{{ item.text }}</p>
      <button
        type="button"
        class="button plain see"
        :aria-expanded="expandedId === item.item_id"
        @click="expandedId = expandedId === item.item_id ? '' : item.item_id"
      >
        {{ expandedId === item.item_id ? t.hide : t.seeCase }}
      </button>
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
