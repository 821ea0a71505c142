<script setup lang="ts">
import { computed } from 'vue'
import { caseTitle } from '../../district/caseTitle'
import { caseStateLabel } from '../../steps/caseState'
import { formatDateTime } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import { words } from '../../words/words'
import { caseDetails, thumbnailUrl } from './details'
import { useTriage } from './state'
import { t } from './words'

// Open cases that may be duplicates. The highlighted one is the target of a merge.

const { merge, selection } = useTriage()
const cards = computed(() =>
  merge.similarCases.map(item => {
    const details = caseDetails.get(item.case_id)
    return { item, view: details?.view, thumbnail: details?.files.map(thumbnailUrl).find(Boolean) }
  }),
)
</script>

<template>
  <section class="stack" :aria-label="t.similar">
    <h3>{{ t.similar }}</h3>
    <ul>
      <li
        v-for="({ item, view, thumbnail }, index) in cards"
        :key="item.case_id"
        :class="{ marked: index === merge.similarIndex }"
      >
        <button
          type="button"
          class="card"
          :aria-pressed="index === merge.similarIndex"
          @click="merge.similarIndex = index"
        >
          <img v-if="thumbnail" :src="thumbnail" alt="" />
          <span class="text">{{ caseTitle(view?.text ?? item.excerpt, view) }}</span>
          <span v-if="view?.address">{{ view.address }}</span>
          <span class="soft">{{ item.number }}</span>
          <span class="soft">
            {{ item.distance_m === null ? '' : t.away(words.metres(item.distance_m)) }}
            <template v-if="view">{{ formatDateTime(view.reported_at) }} · {{ caseStateLabel(view) }}</template>
          </span>
        </button>
        <button
          v-if="index === merge.similarIndex"
          type="button"
          class="button"
          :title="t.similarHow"
          @click="merge.intoSimilar"
        >
          {{ selection.ids.size > 1 ? t.mergeAllInto(selection.ids.size) : t.mergeInto }}
          <KeyCap v-if="selection.ids.size < 2" of="m" />
        </button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr));
}
li {
  display: grid;
  align-content: start;
  gap: var(--gap-2);
}
.card {
  gap: var(--gap-1);
  padding: var(--gap-3);
  border: 1px solid var(--line);
  border-radius: var(--round);
  background: none;
  text-align: left;
  cursor: pointer;
}
.marked .card {
  border-color: var(--river);
  box-shadow: inset 0 0 0 1px var(--river);
}
.text {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}
img {
  width: 100%;
  height: 7rem;
  border-radius: 4px;
  object-fit: cover;
}
</style>
