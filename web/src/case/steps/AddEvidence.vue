<script setup lang="ts">
import { computed } from 'vue'
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import { caseTitle } from '../../district/title'
import { draft } from '../../forms/legacyDraft'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import { enqueue } from '../../outbox/outbox'
import { words } from '../../words/words'

/** 补充佐证: photos and videos that follow the step that they belong to. */
const props = defineProps<{ case: CaseView }>()
const form = draft(`evidence ${props.case.case_id}`, {}, ['evidence'])
const shots = computed({ get: () => form.shots.value.evidence!, set: taken => (form.shots.value.evidence = taken) })

const send = () =>
  enqueue({
    kind: 'evidence',
    path: url('/cases/{case_id}/evidence', props.case),
    title: caseTitle(props.case.text, props.case.category),
    body: {},
    caseId: props.case.case_id,
    shots: form.shots.value,
    draft: form,
  })
</script>

<template>
  <section :class="{ card: shots.length }">
    <Photos v-model="shots" :label="words.addEvidence" video compact />
    <button v-if="shots.length" type="button" class="button main" :disabled="filesInProgress > 0" @click="send">{{ words.send }}</button>
  </section>
</template>
