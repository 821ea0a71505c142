<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { CaseSummary } from '../../api/types'
import { t } from '../../case/voice/words'
import { formatRelative } from '../../time/format'
import Sheet from '../../ui/Sheet.vue'
import { named } from '../../words/words'

/** Open cases with a recording that nobody has written down, classified or not: no rule can tell whether it is a danger. */
const Listen = defineAsyncComponent(() => import('../../case/voice/Listen.vue'))
const page = read(() => url('/cases', { unheard: true, order: 'due' }), { canWait: true }).answer
const items = computed(() => page.value?.items ?? [])
const chosen = ref<CaseSummary | null>(null)
const placeOf = ({ address, grid }: CaseSummary): string => address || named(page.value?.names, grid)
</script>

<template>
  <section v-if="items.length || chosen" class="unheard" :aria-label="t.spoken">
    <h3><span role="status">{{ t.unheard(items.length, !!page?.next_cursor) }}</span></h3>
    <ul>
      <li v-for="each in items" :key="each.case_id">
        <button type="button" :data-unheard="each.case_id" @click="chosen = each">
          <span>{{ each.excerpt || placeOf(each) }}</span>
          <small>{{ formatRelative(Date.parse(each.reported_at)) }}</small>
        </button>
      </li>
    </ul>
    <Sheet :model-value="!!chosen" :title="t.spoken" @update:model-value="chosen = null">
      <template v-if="chosen">
        <p><a :href="`/cases/${chosen.case_id}`">{{ chosen.number }}</a> · {{ placeOf(chosen) }}</p>
        <p>{{ chosen.excerpt }}</p>
        <Listen :id="chosen.case_id" :key="chosen.case_id" @done="chosen = null" />
      </template>
    </Sheet>
  </section>
</template>

<style scoped>
.unheard {
  padding: var(--gap-2) var(--gap-4);
  border-left: 6px solid var(--lantern);
  background: var(--lantern-pale);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.unheard > ul {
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
</style>
