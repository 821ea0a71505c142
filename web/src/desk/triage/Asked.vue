<script setup lang="ts">
import { defineAsyncComponent, ref } from 'vue'
import { read, refreshAll } from '../../api/answers'
import { url } from '../../api/routes'
import { caseTitle } from '../../district/title'
import { formatDateTime } from '../../time/format'
import Sheet from '../../ui/Sheet.vue'
import { t } from './words'

const OpenQuestion = defineAsyncComponent(() => import('./OpenQuestion.vue'))

/** Reports whose reporter was asked and has not answered. */
const asked = read(() => url('/cases', { state: 'awaiting_reporter', order: 'due' }), { canWait: true }).answer
const chosen = ref('')

function done() {
  chosen.value = ''
  refreshAll()
}
</script>

<template>
  <details v-if="asked?.items.length">
    <summary>{{ t.asked(asked.items.length, !!asked.next_cursor) }}</summary>
    <button v-for="each in asked.items" :key="each.case_id" type="button" class="line" @click="chosen = each.case_id">
      <span>{{ caseTitle(each.excerpt, each.category) }}</span>
      <small v-if="each.due_at" class="soft">{{ t.dueIn(formatDateTime(each.due_at)) }}</small>
    </button>
  </details>
  <Sheet :model-value="!!chosen" :title="t.askedOne" @update:model-value="chosen = ''">
    <OpenQuestion v-if="chosen" :id="chosen" @done="done" />
  </Sheet>
</template>

<style scoped>
details {
  border-block: 1px solid var(--line);
}
summary,
.line {
  padding: var(--gap-3) var(--gap-4);
  cursor: pointer;
}
.line {
  display: grid;
  width: 100%;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  text-align: left;
  overflow-wrap: anywhere;
}
</style>
