<script setup lang="ts">
import { Merge } from '@lucide/vue'
import { computed } from 'vue'
import { caseTitle } from '../../district/caseTitle'
import { caseStateLabel } from '../../steps/caseState'
import { formatDateTime } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import MetaLine from '../../ui/MetaLine.vue'
import { words } from '../../words/words'
import { caseDetails, thumbnailUrl } from './details'
import { useTriage } from './state'
import { t } from './words'

// Open cases that may be duplicates. The highlighted one is the target of a merge.

const { merge, queue } = useTriage()
const cards = computed(() =>
  merge.similarCases.map(item => {
    const details = caseDetails.get(item.case_id)
    const distance = item.distance_m !== null && t.away(words.metres(item.distance_m))
    return { item, distance, view: details?.view, thumbnail: details?.files.map(thumbnailUrl).find(Boolean) }
  }),
)
</script>

<template>
  <PageSection v-if="cards.length" class="similar" :heading="t.similar" :aria-label="t.similar">
    <ul>
      <li v-for="({ item, distance, view, thumbnail }, index) in cards" :key="item.case_id">
        <button
          type="button"
          class="similar-case"
          :aria-pressed="index === merge.similarIndex"
          @click="merge.similarIndex = index"
        >
          <span class="lines">
            <span class="text">{{ caseTitle(view?.text ?? item.excerpt, view) }}</span>
            <MetaLine :parts="[view && caseStateLabel(view), distance, view?.address]" />
            <MetaLine :parts="[view && formatDateTime(view.reported_at)]" />
            <span class="soft">{{ item.number }}</span>
          </span>
          <img v-if="thumbnail" :src="thumbnail" alt="" />
        </button>
        <button
          v-if="index === merge.similarIndex"
          type="button"
          class="button"
          :title="t.similarHow"
          @click="merge.intoSimilar"
        >
          <Merge />
          {{ queue.ticked.length > 1 ? t.mergeAllInto(queue.ticked.length) : t.mergeInto }}
          <KeyCap v-if="queue.ticked.length < 2" of="m" />
        </button>
      </li>
    </ul>
  </PageSection>
</template>

<style scoped>
ul,
li {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr);
}
.similar-case {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-2) var(--gap-3);
  border: 1px solid var(--line);
  border-radius: var(--round);
  background: none;
  color: inherit;
  text-align: left;
  cursor: pointer;
}
.similar-case[aria-pressed='true'] {
  border-color: var(--river);
}
.lines {
  display: grid;
}
.text {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}
img {
  width: 100%;
  height: 5rem;
  border-radius: 4px;
  object-fit: cover;
}
</style>
