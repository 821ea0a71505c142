<script setup lang="ts">
import { computed } from 'vue'
import { formatDateTime } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import type { TimelineLine } from '../timeline'
import TimelineDetails from '../TimelineDetails.vue'
import { t } from '../words'
import { iconOfStep } from './icons'

/** 办理经过: the timeline of a case at a desk, newest event first. */
const props = defineProps<{ lines: TimelineLine[] }>()
const newestFirst = computed(() => [...props.lines].reverse())
</script>

<template>
  <PageSection class="story" :heading="t.story">
    <ol reversed>
      <li v-for="line in newestFirst" :key="line.key" :class="{ unused: line.isUnused }">
        <span class="icon"><component :is="iconOfStep(line.step)" /></span>
        <div class="event">
          <p class="deed">
            {{ line.title }}
            <template v-if="line.isUnused">· {{ t.unused }}</template>
          </p>
          <TimelineDetails :line="line" />
        </div>
        <time class="soft" :datetime="line.at">{{ formatDateTime(line.at) }}</time>
      </li>
    </ol>
  </PageSection>
</template>

<style scoped>
li {
  position: relative;
  display: grid;
  align-items: start;
  gap: var(--gap-3);
  grid-template-columns: 1.5rem minmax(0, 1fr) auto;
  break-inside: avoid;
}
li:not(:last-child) {
  padding-bottom: var(--gap-3);
}
li:not(:last-child)::before {
  position: absolute;
  top: 1.5rem;
  bottom: 0;
  left: 0.75rem;
  border-left: 1px solid var(--line);
  content: '';
}
.icon {
  display: grid;
  place-items: center;
  height: 1.5rem;
  border-radius: 50%;
  background: var(--ground);
  color: var(--ink-soft);
  font-size: 0.75rem;
}
.event {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-2);
}
.event > :deep(.quote) {
  width: 100%;
  font-size: var(--size-s);
}
time {
  font-variant-numeric: tabular-nums;
  line-height: 1.5rem;
}
.unused .deed {
  color: var(--ink-soft);
}
</style>
