<script setup lang="ts">
import { url } from '../../api/routes'
import type { Application } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import PaperCameras from './PaperCameras.vue'
import { photoField, uploadPapers } from './paperPhotos'
import { t } from './sending/words'

/** The applicant's form for photos of missing papers. Until the window has checked them, it takes any paper. */
const props = defineProps<{ caseId: string; application: Application }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const { item, missing = [], to_check } = props.application
const papers = [...new Set([...missing, ...(to_check ? item.papers : [])])]
const form = useForm({ draft: `papers ${props.caseId}`, initial: {}, files: item.papers.map(photoField) })
const { files } = form

async function send() {
  const body = await uploadPapers(papers, files)
  if (!body.photos.length) throw new Error(t.noPhoto)
  await form.post(url('/applications/{case_id}/papers', { case_id: props.caseId }), body)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="send" :submit-label="t.sendPapers" @cancel="emit('cancel')">
    <PaperCameras :papers="papers" :files="files" @change="(field, photos) => (files[field] = photos)" />
  </AppForm>
</template>
