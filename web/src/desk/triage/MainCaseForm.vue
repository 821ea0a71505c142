<script setup lang="ts">
import { onMounted, shallowRef } from 'vue'
import type { CaseSummary } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import CaseField from '../../steps/CaseField.vue'
import { t as stepWords } from '../../steps/words'
import { t } from './words'

/** Finds a main case that is not among the similar ones. */
defineProps<{ except: string }>()
const emit = defineEmits<{ merge: [main: CaseSummary] }>()

const form = useForm({ draft: false, initial: { caseId: '' } })
const main = shallowRef<CaseSummary>()
onMounted(() => document.getElementById('main-case')?.focus())
</script>

<template>
  <AppForm :form="form" :action="() => emit('merge', main!)" :submit-label="t.mergeInto" :disabled="!main">
    <FormField id="main-case" :label="stepWords.fields.master!">
      <CaseField id="main-case" v-model="form.values.caseId" :except="except" @found="main = $event" />
    </FormField>
  </AppForm>
</template>
