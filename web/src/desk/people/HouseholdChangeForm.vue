<script setup lang="ts">
import type { UpdateDetails } from '../../api/types'
import UpdateFields from '../../care/updates/UpdateFields.vue'
import { checkValues, toDetails, toValues, UNSAVED } from '../../care/updates/updates'
import { t as kindWords } from '../../care/updates/kinds/words'
import { t } from '../../care/updates/words'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'

/** Enters a household's move, its flat's sale, its new head or its door's number in the register at once. */
const { household, kind } = defineProps<{ household: string; kind: UpdateDetails['kind'] }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const form = useForm({
  draft: `household-change ${kind} ${household}`,
  tabOnly: true,
  unsaved: UNSAVED,
  initial: toValues({ kind }),
})

async function enter() {
  checkValues(form.values)
  await form.post('/register-updates', { details: toDetails(form.values, household), confirm: true })
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="enter" :submit-label="t.enter" @cancel="emit('cancel')">
    <h3>{{ kindWords.kinds[kind] }}</h3>
    <UpdateFields :model-value="form.values" :household="household" is-kind-fixed />
    <p>{{ t.effects[kind] }}</p>
  </AppForm>
</template>
