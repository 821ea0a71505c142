<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import { refreshAll } from '../../api/query'
import { allows } from '../../api/steps'
import type { TriageItem, TriagePage } from '../../api/types'
import { formatRelative, formatDateTime } from '../../time/format'
import { named, words } from '../../words/words'
import type { CaseDetails } from './details'
import { t } from './words'

/** A report's text, place and attachments. `details` is undefined until it has loaded. */
const props = defineProps<{ item: TriageItem; names: TriagePage['names']; details: CaseDetails | undefined }>()

const AddToAddressButton = defineAsyncComponent(() => import('../../case/handling/AddToAddressButton.vue'))
const PlaceSuggestions = defineAsyncComponent(() => import('./PlaceSuggestions.vue'))
const Recordings = defineAsyncComponent(() => import('../../case/voice/Recordings.vue'))

const hasRecording = computed(() => props.details?.view.evidence.some(({ kind }) => kind === 'sound'))
const text = computed(() => props.item.text || props.details?.view.text || props.item.excerpt)
/** The question, answer and additions that followed the report. */
const followUps = computed(() => {
  const { question, answer, additions = [] } = props.details?.view ?? {}
  return [
    { label: t.question, text: question, isFromReporter: false },
    { label: t.answer, text: question && (answer ?? t.noAnswer), isFromReporter: !!answer },
    ...additions.map(addition => ({ label: t.addition, text: addition.text, isFromReporter: true })),
  ].filter(entry => entry.text && entry.text !== text.value)
})
const files = computed(() => props.details?.files.filter(({ url, kind }) => url && kind !== 'sound') ?? [])
const place = computed(() => [props.item.community, props.item.grid].map(code => named(props.names, code)).join(' · '))
</script>

<template>
  <article class="stack" :data-case="item.case_id">
    <header class="soft wrap">
      <a :href="`/cases/${item.case_id}`">{{ item.number }}</a>
      <time :datetime="item.reported_at" :title="formatDateTime(item.reported_at)">
        {{ t.reported }} {{ formatRelative(Date.parse(item.reported_at)) }}
      </time>
      <template v-if="details">
        <span class="channel">{{ t.channels[details.view.channel] ?? details.view.channel }}</span>
        <span v-if="details.view.anonymous">{{ details.view.confidential ? t.anonymous : t.noContact }}</span>
        <span v-if="details.view.supporters">{{ t.supporters(details.view.supporters) }}</span>
        <a v-if="details.view.merged_count" :href="`/cases/${item.case_id}`">
          {{ t.merged(details.view.merged_count) }}
        </a>
      </template>
    </header>
    <p class="words">{{ text || words.noWords }}</p>
    <template v-for="(entry, index) in followUps" :key="`${item.case_id} ${index}`">
      <p class="later">
        <span class="soft">{{ entry.label }}</span>
        {{ entry.text }}
      </p>
      <AddToAddressButton
        v-if="details && allows(details.view, 'correct_place') && entry.isFromReporter"
        :view="details.view"
        :text="entry.text!"
        @done="refreshAll()"
      />
    </template>
    <p class="place wrap">
      <strong>{{ item.address || named(names, item.grid) }}</strong>
      <span class="soft">{{ place }}</span>
    </p>
    <PlaceSuggestions
      v-if="details && allows(details.view, 'correct_place')"
      :key="`place ${item.case_id}`"
      :view="details.view"
      :text="text ?? ''"
      @done="refreshAll()"
    />
    <Recordings v-if="hasRecording" :id="item.case_id" :key="item.case_id" />
    <ul v-if="files.length" class="pictures wrap">
      <li v-for="(file, index) in files" :key="file.media_id">
        <video
          v-if="file.kind === 'video'"
          :src="file.url!"
          :poster="file.poster_url ?? undefined"
          controls
          preload="none"
        />
        <a v-else :href="file.url!" target="_blank">
          <img
            :src="file.url!"
            :alt="words.photoOf(index + 1)"
            :width="file.width ?? undefined"
            :height="file.height ?? undefined"
          />
        </a>
      </li>
    </ul>
  </article>
</template>

<style scoped>
.later {
  white-space: pre-wrap;
}
.words {
  max-width: 34em;
  font-size: 1.375rem;
  font-weight: 600;
  line-height: 1.5;
  white-space: pre-wrap;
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
