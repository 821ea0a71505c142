<script setup lang="ts">
import { computed } from 'vue'
import { url } from '../../api/routes'
import type { HearingView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { draft } from '../../forms/legacyDraft'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import { entries, enqueue } from '../../outbox/outbox'
import { words } from '../../words/words'

/** 提交材料: photos of a written statement or of documents. They are kept and sent like those of a report. */
const props = defineProps<{ hearing: HearingView }>()
const path = url('/hearings/{hearing_id}/evidence', props.hearing)
const form = draft(`statement ${props.hearing.hearing_id}`, {}, ['evidence'])
const shots = computed({ get: () => form.shots.value.evidence!, set: taken => (form.shots.value.evidence = taken) })
const sent = computed(() => entries.value.filter(entry => entry.path === path))

const send = () =>
  enqueue({ kind: 'statement', path, title: props.hearing.title, body: {}, shots: form.shots.value, draft: form })
</script>

<template>
  <p class="soft">{{ t.materialHow }}</p>
  <Photos v-model="shots" :label="t.material" compact />
  <button v-if="shots.length" type="button" class="button" :disabled="filesInProgress > 0" @click="send">{{ t.hand }}</button>
  <p v-for="entry in sent" :key="entry.key" role="status">{{ words.entryKinds[entry.kind] }} · {{ entry.problem ? [entry.problem.title, entry.problem.detail].join(' ') : words.entryStates[entry.state] }}</p>
</template>
