<script setup lang="ts">
import { url } from '../../api/routes'
import type { PostEndingView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import ChoiceField from '../../forms/ChoiceField.vue'
import { useForm } from '../../forms/form'
import { formatFullDate } from '../../time/format'
import { t } from './words'

/** The recorded end of a post, which a second person confirms or rejects. */
const { electionId, personId, ending } = defineProps<{ electionId: string; personId: string; ending: PostEndingView }>()
const emit = defineEmits<{ done: [] }>()
const form = useForm({ draft: false, initial: { answer: '' } })

async function save() {
  const pathParams = { election_id: electionId, person_id: personId }
  await form.post(url('/elections/{election_id}/term/posts/{person_id}/end/decision', pathParams), {
    confirmed: form.values.answer === 'confirm',
  })
  emit('done')
}
</script>

<template>
  <p class="office-notice">{{ t.ending(ending.reason, formatFullDate(ending.due_on)) }}</p>
  <AppForm
    v-if="ending.may_confirm || ending.may_reject"
    :form="form"
    :action="save"
    :submit-label="t.decideEnding"
    :disabled="!form.values.answer"
    secondary
  >
    <ChoiceField
      v-model="form.values.answer"
      name="confirmed"
      :label="t.checkEnding"
      :hint="ending.may_reject ? '' : t.ifWrong"
      :options="{
        ...(ending.may_confirm && { confirm: t.confirmEnding }),
        ...(ending.may_reject && { reject: t.rejectEnding }),
      }"
      list
    />
  </AppForm>
</template>
