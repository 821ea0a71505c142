<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView } from '../../api/types'
import OnMap from '../../map/OnMap.vue'
import { clock, date } from '../times'
import { t } from './words'

/** Where it is, how it was reported, and what the reporter was asked. */
const props = defineProps<{ view: CaseView; place: string }>()

const DIGITS = 5
const position = computed(() => {
  const { point } = props.view
  return point && `${point.latitude_deg.toFixed(DIGITS)}, ${point.longitude_deg.toFixed(DIGITS)}`
})
const reported = computed(() => {
  const { reported_at: at, channel, anonymous } = props.view
  return [`${date(at)} ${clock(at)}`, t.channels[channel], anonymous && t.anonymous].filter(Boolean).join(' · ')
})
</script>

<template>
  <section>
    <h3>{{ place }}</h3>
    <p v-if="view.address">{{ view.address }}</p>
    <dl>
      <div v-if="position"><dt>{{ t.position }}</dt><dd>{{ position }}</dd></div>
      <div><dt>{{ t.reported }}</dt><dd>{{ reported }}</dd></div>
    </dl>
    <OnMap :point="view.point" :grid="view.grid" />
    <p v-if="view.supporters" class="soft">{{ t.supporters(view.supporters) }}</p>
    <p v-if="view.master_id"><a :href="`/cases/${view.master_id}`">{{ t.master }}</a></p>
    <p v-for="each in view.split_with" :key="each"><a :href="`/cases/${each}`">{{ t.splitWith }}</a></p>
    <div v-if="view.question" class="asked">
      <strong>{{ t.question }}</strong>
      <p>{{ view.question }}</p>
      <p :class="{ soft: !view.answer }">{{ view.answer || t.noAnswer }}</p>
    </div>
  </section>
</template>

<style scoped>
dl {
  display: grid;
  gap: var(--gap-1);
  margin-top: var(--gap-2);
}
dl div {
  display: flex;
  gap: var(--gap-3);
}
dt {
  flex: none;
  min-width: 3rem;
  color: var(--ink-soft);
}
dd {
  font-variant-numeric: tabular-nums;
}
.asked {
  margin-top: var(--gap-4);
}
.asked p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
