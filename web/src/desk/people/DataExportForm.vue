<script setup lang="ts">
import { download } from '../../api/client'
import { HandOutLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { canDownload } from '../../lib/capabilities'
import { t as frameWords } from '../frame/words'
import { t } from './words'

/** Downloads all data stored about a resident who asks for it at the service counter. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [message: string]; cancel: [] }>()

const form = useForm({ draft: `export-person ${props.person.person_id}`, tabOnly: true, initial: { reason: '' } })
const { values } = form

async function downloadData() {
  await download(url('/people/{person_id}/data', props.person), {
    body: { reason: values.reason.trim() },
    timeoutS: 120,
  })
  emit('done', t.handedOut)
}
</script>

<template>
  <AppForm
    :form="form"
    :action="downloadData"
    :submit-label="t.saveFile"
    :disabled="!canDownload"
    @cancel="emit('cancel')"
  >
    <div>
      <h3>{{ t.handOut }}</h3>
      <p class="soft">{{ canDownload ? t.handOutHow : frameWords.openInBrowser }}</p>
    </div>
    <TextField
      v-model="values.reason"
      name="reason"
      :label="t.handOutWhy(HandOutLimits.reason.minlength)"
      v-bind="HandOutLimits.reason"
      required
    />
  </AppForm>
</template>
