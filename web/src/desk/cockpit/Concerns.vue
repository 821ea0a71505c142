<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import ItemRow from '../../ui/ItemRow.vue'
import type { Concern } from './concerns'
import Panel from './Panel.vue'
import { t } from './words'

/** 需要关注: what needs somebody, the most urgent first. */
defineProps<{ concerns: Concern[] }>()
</script>

<template>
  <Panel class="concerns" :heading="t.concerns" :note="concerns.length ? t.items(concerns.length) : undefined">
    <p v-if="!concerns.length" class="none soft">{{ t.noConcerns }}</p>
    <ul v-else>
      <li
        v-for="{ icon, tone, certainty, lead, text, facts, to } in concerns"
        :key="lead + to"
        :data-certainty="certainty"
      >
        <ItemRow :icon="icon" :icon-tone="tone" :facts="facts" :to="to">
          <template #title>
            <b :data-tone="tone">{{ lead }}</b>
            {{ text }}
          </template>
          <ChevronRight class="soft unprinted" />
        </ItemRow>
      </li>
    </ul>
  </Panel>
</template>

<style scoped>
ul {
  display: flex;
  flex-direction: column;
  margin: 0 calc(-1 * var(--gap-3));
  overflow-y: auto;
}
li {
  display: flex;
  flex: 1 0 auto;
}
li + li {
  border-top: 1px solid var(--hair);
}
li[data-certainty] {
  margin-bottom: 2px;
  border: 1px var(--danger-line) var(--danger);
  border-radius: var(--round);
  background: var(--danger-pale);
}
li[data-certainty] + li:not([data-certainty]) {
  border-top: 0;
}
[data-certainty] :deep(.kind-icon) {
  background: var(--danger);
  color: var(--paper);
}
b {
  margin-right: 0.25em;
  color: var(--tone, inherit);
  font-weight: 600;
}
.none {
  padding: var(--gap-6) 0;
  place-self: center;
}
@media (min-width: 60rem) {
  li {
    max-height: 5.25em;
  }
  li :deep(.item-row) {
    min-height: 3.125rem;
  }
}
@media (max-width: 59.99rem) {
  li :deep(.lines > *) {
    white-space: normal;
  }
}
</style>
