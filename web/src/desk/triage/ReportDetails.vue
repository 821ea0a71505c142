<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { refreshAll } from '../../api/answers'
import { allows } from '../../api/steps'
import type { TriageItem, TriagePage } from '../../api/types'
import { formatRelative, formatDateTime } from '../../time/format'
import { named, words } from '../../words/words'
import type { CaseDetails } from './details'
import { t } from './words'

/** One report, as large as it has to be read. */
const props = defineProps<{ item: TriageItem; names: TriagePage['names']; opened: CaseDetails | undefined }>()

const UseAsPlace = defineAsyncComponent(() => import('../../case/handling/UseAsPlace.vue'))
const PlaceSuggestions = defineAsyncComponent(() => import('./PlaceSuggestions.vue'))
const Listen = defineAsyncComponent(() => import('../../case/voice/Listen.vue'))

const hasRecording = computed(() => props.opened?.view.evidence.some(({ kind }) => kind === 'sound'))
const text = computed(() => props.item.text || props.opened?.view.text || props.item.excerpt)
/** What was asked, answered and added after the report. */
const later = computed(() => {
  const { question, answer, additions = [] } = props.opened?.view ?? {}
  const asked = question
    ? [
        [t.question, question],
        [t.answer, answer ?? t.noAnswer],
      ]
    : []
  return [...asked, ...additions.map(each => [t.addition, each.text])].filter(([, said]) => said && said !== text.value)
})
const files = computed(() => props.opened?.files.filter(({ url, kind }) => url && kind !== 'sound') ?? [])
const place = computed(() => [props.item.community, props.item.grid].map(code => named(props.names, code)).join(' · '))
</script>

<template>
  <article :data-case="item.case_id">
    <header class="soft">
      <a :href="`/cases/${item.case_id}`">{{ item.number }}</a>
      <time :datetime="item.reported_at" :title="formatDateTime(item.reported_at)">{{ t.reported }} {{ formatRelative(Date.parse(item.reported_at)) }}</time>
      <template v-if="opened">
        <span class="channel">{{ t.channels[opened.view.channel] ?? opened.view.channel }}</span>
        <span v-if="opened.view.anonymous">{{ opened.view.confidential ? t.anonymous : t.noContact }}</span>
        <span v-if="opened.view.supporters">{{ t.supporters(opened.view.supporters) }}</span>
        <a v-if="opened.view.merged_count" :href="`/cases/${item.case_id}`">{{ t.merged(opened.view.merged_count) }}</a>
      </template>
    </header>
    <p class="words">{{ text || words.noWords }}</p>
    <template v-for="([label, said], index) in later" :key="`${item.case_id} ${index}`">
      <p class="later"><span class="soft">{{ label }}</span> {{ said }}</p>
      <UseAsPlace v-if="opened && allows(opened.view, 'correct_place') && label !== t.question && said !== t.noAnswer" :view="opened.view" :text="said!" @done="refreshAll()" />
    </template>
    <p class="place"><strong>{{ item.address || named(names, item.grid) }}</strong><span class="soft">{{ place }}</span></p>
    <PlaceSuggestions v-if="opened && allows(opened.view, 'correct_place')" :key="`place ${item.case_id}`" :view="opened.view" :text="text ?? ''" @done="refreshAll()" />
    <Listen v-if="hasRecording" :id="item.case_id" :key="item.case_id" />
    <ul v-if="files.length" class="pictures">
      <li v-for="(file, index) in files" :key="file.media_id">
        <video v-if="file.kind === 'video'" :src="file.url!" :poster="file.poster_url ?? undefined" controls preload="none" />
        <a v-else :href="file.url!" target="_blank"><img :src="file.url!" :alt="words.photoOf(index + 1)" :width="file.width ?? undefined" :height="file.height ?? undefined"></a>
      </li>
    </ul>
    <p v-else-if="opened" class="soft">{{ t.noPictures }}</p>
  </article>
</template>

<style scoped>
.later {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
article {
  display: grid;
  align-content: start;
  gap: var(--gap-3);
}
header {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--gap-4);
  font-variant-numeric: tabular-nums;
}
header a {
  color: inherit;
}
.words {
  max-width: 34em;
  font-size: 1.375rem;
  font-weight: 600;
  line-height: 1.5;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
.place {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-3);
}
.pictures {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-3);
}
.pictures img,
.pictures video {
  width: auto;
  height: auto;
  max-height: min(20rem, 38vh);
  border-radius: var(--round);
  background: var(--sunk);
}
</style>
