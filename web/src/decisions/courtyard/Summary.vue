<script setup lang="ts">
import { computed } from 'vue'
import type { ConsultationView, SmallHearingView } from '../../api/types'
import { formatDateTime } from '../../time/format'
import { nameOf } from '../../words/words'
import { isConsultation } from './matters'
import { t } from './words'

/** The public summary of a consultation or a small hearing. A poster omits the counts. */
const props = defineProps<{ matter: ConsultationView | SmallHearingView; isPoster?: boolean }>()
const totalHouseholds = computed(() =>
  isConsultation(props.matter) ? props.matter.options.reduce((sum, each) => sum + each.households, 0) : 0,
)
const toPercent = (households: number): number => Math.round((100 * households) / (totalHouseholds.value || 1))
</script>

<template>
  <div class="summary">
    <p class="soft">{{ isConsultation(matter) ? t.consultation : t.hearing }} · {{ t.states[matter.state] }}</p>
    <h2 class="title">{{ matter.title }}</h2>
    <p v-if="matter.text">{{ matter.text }}</p>
    <p>{{ t.concerned }} · {{ matter.places.map(nameOf).join(' / ') }}</p>
    <p v-if="isConsultation(matter)">
      <strong>{{ t.until(formatDateTime(matter.closes_at)) }}</strong>
    </p>
    <p v-else>
      <strong>{{ formatDateTime(matter.held_at) }} · {{ matter.venue }}</strong>
    </p>
    <p v-if="matter.reason">{{ matter.reason }}</p>
    <slot />
    <template v-if="isConsultation(matter)">
      <h3 v-if="!isPoster">{{ t.result }}</h3>
      <ul :class="{ options: isPoster }">
        <li v-for="each in matter.options" :key="each.text">
          <strong>{{ each.text }}</strong>
          <template v-if="!isPoster">
            <span>{{ t.share(each.households, toPercent(each.households)) }}</span>
            <progress :value="each.households" :max="totalHouseholds || 1" aria-hidden="true" />
          </template>
        </li>
      </ul>
      <p v-if="!isPoster">{{ t.total(totalHouseholds, matter.at_door) }}</p>
    </template>
    <p v-else-if="matter.state === 'announced'">{{ t.welcome }}</p>
    <template v-else-if="matter.attended">
      <p>{{ t.attended(matter.attended) }}</p>
      <h3>{{ t.heard }}</h3>
      <p>{{ matter.heard }}</p>
      <template v-if="matter.agreement">
        <h3>{{ t.agreement }}</h3>
        <p>{{ matter.agreement }}</p>
      </template>
      <template v-if="matter.work.length">
        <h3>{{ t.work }}</h3>
        <ul>
          <li v-for="each in matter.work" :key="each.case_id">
            <span>{{ each.text }}</span>
            <span class="soft">{{ each.done ? t.done : t.underWay }}</span>
          </li>
        </ul>
      </template>
    </template>
    <p class="soft">{{ isConsultation(matter) ? t.notAVote : t.notFormal }}</p>
    <details v-for="(each, at) in matter.amendments" :key="at">
      <summary>
        {{ t.corrected(formatDateTime(each.at), each.reason) }}
        <span class="unprinted">{{ t.showEarlier }}</span>
      </summary>
      <p v-for="(text, line) in each.earlier.filter(Boolean)" :key="line">{{ text }}</p>
      <p v-if="!each.earlier.length">{{ t.erased }}</p>
      <p>{{ formatDateTime(each.earlier_time) }}</p>
    </details>
  </div>
</template>

<style scoped>
.summary,
ul {
  display: grid;
  gap: var(--gap-3);
  overflow-wrap: anywhere;
}
.title {
  font-size: 1.6em;
}
h2,
h3,
p {
  margin: 0;
  white-space: pre-wrap;
}
li {
  display: grid;
  gap: 0 var(--gap-3);
  grid-template-columns: 1fr auto;
  break-inside: avoid;
}
.options li {
  display: list-item;
  margin-left: 1.5em;
  list-style: decimal;
}
progress {
  width: 100%;
  grid-column: 1 / -1;
}
@media print {
  /* Browsers break a grid across pages badly. */
  .summary,
  ul {
    display: block;
    line-height: 1.45;
  }
  .summary > *,
  li {
    margin-top: var(--gap-2);
  }
  h3 {
    break-after: avoid;
  }
  summary {
    display: block;
  }
}
</style>
