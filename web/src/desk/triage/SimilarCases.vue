<script setup lang="ts">
import type { SimilarCase } from '../../api/types'
import { caseTitle } from '../../district/title'
import { stateInList } from '../../steps/caseState'
import { formatDateTime } from '../../time/format'
import KeyCap from '../../ui/KeyCap.vue'
import { words } from '../../words/words'
import type { CaseDetails } from './details'
import { t } from './words'

/** Open cases that may be the same, beside each other; one of them is the one to merge into. */
defineProps<{ cases: SimilarCase[]; opened: Map<string, CaseDetails>; selected: number }>()
const marked = defineModel<number>({ required: true })
const emit = defineEmits<{ merge: [] }>()

const pictureOf = (found: CaseDetails | undefined): string | null | undefined =>
  found?.files
    .map(({ kind, url, poster_url: poster }) => (kind === 'video' ? poster : kind === 'photo' ? url : null))
    .find(Boolean)
</script>

<template>
  <section :aria-label="t.similar">
    <h2>{{ t.similar }}<span class="soft">{{ t.similarHow }}</span></h2>
    <ul>
      <li v-for="(each, index) in cases" :key="each.case_id" :class="{ marked: index === marked }">
        <button type="button" class="card" :aria-pressed="index === marked" @click="marked = index">
          <img v-if="pictureOf(opened.get(each.case_id))" :src="pictureOf(opened.get(each.case_id))!" alt="">
          <span class="text">{{ caseTitle(opened.get(each.case_id)?.view.text ?? each.excerpt, opened.get(each.case_id)?.view.category) }}</span>
          <span v-if="opened.get(each.case_id)?.view.address">{{ opened.get(each.case_id)!.view.address }}</span>
          <span class="soft">{{ each.number }}</span>
          <span class="soft">
            {{ each.distance_m === null ? '' : t.away(words.metres(each.distance_m)) }}
            <template v-if="opened.get(each.case_id)">{{ formatDateTime(opened.get(each.case_id)!.view.reported_at) }} · {{ stateInList(opened.get(each.case_id)!.view) }}</template>
          </span>
        </button>
        <button v-if="index === marked" type="button" class="button" @click="emit('merge')">{{ selected > 1 ? t.mergeAllInto(selected) : t.mergeInto }} <KeyCap v-if="selected < 2" of="m" /></button>
      </li>
    </ul>
  </section>
</template>

<style scoped>
section {
  display: grid;
  align-content: start;
  gap: var(--gap-3);
}
h2 {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
  font-size: var(--size-m);
}
h2 .soft {
  font-weight: 400;
}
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
  display: grid;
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
