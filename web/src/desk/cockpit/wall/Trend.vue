<script setup lang="ts">
import { computed } from 'vue'
import type { PeriodCount } from '../../../api/types'
import { formatMonth } from '../overview'
import { t } from './words'

/** A bar chart of each month's valid reports, from the first month that had any. */
const props = defineProps<{ months: PeriodCount[] }>()
const shown = computed(() => props.months.slice(props.months.findIndex(({ reported }) => reported)))
const most = computed(() => Math.max(1, ...props.months.map(({ reported }) => reported)))
</script>

<template>
  <section class="card trend">
    <h2>{{ t.trend }}</h2>
    <ol>
      <li v-for="({ since, reported }, index) in shown" :key="since">
        <span class="soft">{{ index < shown.length - 1 ? formatMonth(since) : t.thisMonth }}</span>
        <div>
          <i :style="{ height: `${(100 * reported) / most}%` }">
            <span>{{ reported }}</span>
          </i>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped>
section.trend {
  display: flex;
  gap: var(--gap-4);
  padding: var(--tile-pad, var(--gap-3));
  border-color: var(--line);
}
h2 {
  max-width: 5em;
  font-size: var(--size-m);
  font-weight: 600;
}
ol {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
}
li {
  display: flex;
  flex: 1;
  flex-direction: column-reverse;
  align-items: center;
  min-height: 5em;
  white-space: nowrap;
}
div {
  position: relative;
  flex: 1;
  width: 2em;
  /* Room for the number on the highest bar. */
  margin-top: 1.3em;
}
i {
  position: absolute;
  bottom: 0;
  width: 100%;
  border-radius: 0.1em 0.1em 0 0;
  background: var(--tile-2);
  font-style: normal;
}
i span {
  position: absolute;
  bottom: 100%;
  left: 50%;
  transform: translateX(-50%);
}
li:last-child i {
  background: var(--river);
  font-weight: 700;
}
</style>
