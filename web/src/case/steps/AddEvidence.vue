<script setup lang="ts">
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import { caseTitle } from '../../district/caseTitle'
import { useForm } from '../../forms/form'
import Photos from '../../media/Photos.vue'
import { filesInProgress } from '../../media/progress'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { words } from '../../words/words'
import { t } from './words'

/** 补充佐证: adds photos and videos to a case. Works offline. */
const props = defineProps<{ case: CaseView }>()
const form = useForm({ draft: `evidence ${props.case.case_id}`, initial: {}, files: ['evidence'] })
const { files } = form

const send = () =>
  form.enqueue({
    kind: 'evidence',
    path: url('/cases/{case_id}/evidence', props.case),
    title: caseTitle(props.case.excerpt || props.case.text, props.case),
    body: {},
    caseId: props.case.case_id,
    shots: files,
  })
</script>

<template>
  <section :class="{ card: files.evidence.length }">
    <Photos v-model="files.evidence" :label="files.evidence.length ? t.addAnother : words.addEvidence" video compact />
    <button
      v-if="files.evidence.length"
      type="button"
      class="button main"
      :disabled="filesInProgress > 0"
      @click="form.submit(send)"
    >
      {{ words.send }}
    </button>
    <ErrorMessage :error="form.error" />
  </section>
</template>
