<script setup lang="ts">
import { computed } from 'vue'
import { url } from '../../api/routes'
import type { HearingView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import Photos from '../../media/Photos.vue'
import { entries } from '../../outbox/outbox'
import { words } from '../../words/words'

/** Submits photos of a written statement or documents (提交材料) through the outbox. */
const props = defineProps<{ hearing: HearingView }>()
const path = url('/hearings/{hearing_id}/evidence', props.hearing)
const form = useForm({ draft: `statement ${props.hearing.hearing_id}`, initial: {}, files: ['evidence'] })
const submissions = computed(() => entries.value.filter(entry => entry.path === path))

const send = () => form.enqueue({ kind: 'statement', path, title: props.hearing.title, body: {}, shots: form.files })
</script>

<template>
  <p class="soft">{{ t.materialHow }}</p>
  <AppForm :form="form" :action="send" :submit-label="form.files.evidence.length ? t.hand : undefined" secondary>
    <Photos v-model="form.files.evidence" :label="t.material" compact />
  </AppForm>
  <p v-for="entry in submissions" :key="entry.key" role="status">
    {{ words.entryKinds[entry.kind] }} ·
    {{ entry.problem ? [entry.problem.title, entry.problem.detail].join(' ') : words.entryStates[entry.state] }}
  </p>
</template>
