<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { read, refreshAll } from '../../api/answers'
import { url } from '../../api/routes'
import { t } from '../../case/confidential/words'
import { readNames } from '../../district/names'
import { caseTitle } from '../../district/title'
import Sheet from '../../ui/Sheet.vue'
import RedactionForm from './RedactionForm.vue'

/** Cases that have left the triage desk and still need the dispatcher. */
const Visit = defineAsyncComponent(() => import('../visits/Visit.vue'))
const toRedact = read(() => url('/cases', { to_redact: true, order: 'due' }), { canWait: true }).answer
const toVisit = read(() => url('/cases', { follow_up: true, order: 'due' }), {
  canWait: true,
}).answer

const items = computed(() => [
  ...(toRedact.value?.items ?? []).map(each => ({ ...each, isVisit: false })),
  ...(toVisit.value?.items ?? []).map(each => ({ ...each, isVisit: true })),
])
const chosen = ref<(typeof items.value)[number] | null>(null)

const visit = ref<InstanceType<typeof Visit>>()

function choose(item: (typeof items.value)[number]) {
  chosen.value = item
  if (item.isVisit) void readNames()
}

/** The keys of the page do nothing in a dialog. */
function press({ key, target }: KeyboardEvent) {
  if ((target as Element).closest('textarea')) return
  if (key === 't') void visit.value?.reveal()
  else if (/^[0-5n]$/.test(key)) visit.value?.press(key)
}

function done() {
  chosen.value = null
  refreshAll()
}
</script>

<template>
  <section v-if="items.length || chosen" class="waiting" :aria-label="t.waiting">
    <h3>{{ t.waiting }}</h3>
    <ul>
      <li v-for="each in items" :key="`${each.case_id} ${each.isVisit}`">
        <button type="button" @click="choose(each)">
          <span>{{ caseTitle(each.excerpt, each.category) }}</span>
          <small>{{ !each.isVisit ? t.toRedact : each.state === 'checked' ? t.toVisit : t.toCheck }}</small>
        </button>
      </li>
    </ul>
    <Sheet :model-value="!!chosen" :title="chosen?.isVisit ? t.visit : t.write" @update:model-value="chosen = null" @keydown="press">
      <Visit v-if="chosen?.isVisit" :id="chosen.case_id" ref="visit" @done="done" />
      <RedactionForm v-else-if="chosen" :id="chosen.case_id" @done="done" />
    </Sheet>
  </section>
</template>

<style scoped>
.waiting {
  padding: var(--gap-2) var(--gap-4);
  background: var(--lantern-pale);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.waiting > ul {
  max-height: 30vh;
  overflow: auto;
}
li button {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  width: 100%;
  min-height: 2.75rem;
  padding: 0;
  border: 0;
  background: none;
  text-align: left;
  cursor: pointer;
}
li span {
  flex: 1;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
small {
  color: var(--lantern);
}
</style>
