<script setup lang="ts">
import { ChevronRight } from '@lucide/vue'
import { computed } from 'vue'
import type { CasePage } from '../api/types'
import { describeStanding } from '../case/own/standing'
import { useOwnTitles } from '../case/own/title'
import { t } from '../case/own/words'
import { liveCertainty } from '../danger/state'
import DangerLabel from '../ui/danger/DangerLabel.vue'
import ItemRow from '../ui/ItemRow.vue'
import Loop from '../ui/Loop.vue'
import { named } from '../words/words'

/** The cases that the user has reported or follows (at most `limit`), each with its text, who acts next and by when. */
const props = defineProps<{ page: CasePage | null; limit?: number }>()

const titleOf = useOwnTitles()
const rows = computed(() =>
  (props.page?.items ?? [])
    .slice(0, props.limit)
    .map(each => ({ ...each, standing: describeStanding(each, named(props.page!.names, each.lead)) })),
)
</script>

<template>
  <div v-if="rows.length" class="card rows own-cases">
    <ItemRow v-for="row in rows" :key="row.case_id" :to="`/cases/${row.case_id}`" :title="titleOf(row)">
      <template #icon>
        <Loop class="loop" :class="{ left: !row.step }" :step="row.step || 6" :late="row.standing.tone === 'late'" />
      </template>
      <template #facts>
        <DangerLabel :certainty="row.mine && row.danger_denied ? undefined : liveCertainty(row)" />
        <span class="standing" :data-tone="row.standing.tone">{{ row.standing.text }}</span>
        <span v-if="row.standing.when" class="fact">{{ row.standing.when }}</span>
        <span v-if="!row.mine" class="fact">{{ t.followed }}</span>
      </template>
      <ChevronRight class="onward" />
    </ItemRow>
  </div>
</template>

<style scoped>
.loop {
  width: 1.75rem;
  height: 1.75rem;
  margin-inline: 0.125rem;
}
/* A case that has left the loop is not done. */
.left {
  --river: var(--line);
}
/* In large letters the deadline takes a line of its own, and is never cut off. */
.card.rows.own-cases :deep(.facts) {
  display: block;
  white-space: normal;
}
.danger-label {
  margin-right: var(--gap-1);
}
.standing {
  color: var(--tone, inherit);
}
.standing,
.fact {
  display: inline-block;
}
.standing:not(:last-child),
.fact:not(:last-child) {
  margin-right: 1em;
}
/* At the start of a line the dot lies outside the row, and is not seen. */
.fact::before {
  display: inline-block;
  width: 1em;
  margin-left: -1em;
  text-align: center;
  content: '·';
}
.onward {
  flex: none;
  color: var(--edge);
}
</style>
