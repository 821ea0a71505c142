<script setup lang="ts">
import { computed, ref } from 'vue'
import { WriteAssemblyMinutesLimits as limits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { AssemblyMinutes } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { formatDateTime } from '../../../time/format'

/** Edits the minutes (会议记录). The print-out adds attendance and results automatically. */
const props = defineProps<{ assemblyId: string; versions: AssemblyMinutes[]; refresh: () => Promise<unknown> }>()
const latest = computed(() => props.versions[props.versions.length - 1])
const isEditing = ref(false)
const form = useForm({
  draft: `assembly-minutes ${props.assemblyId}`,
  initial: () => ({ text: latest.value?.text ?? '' }),
})
const { values } = form

async function save() {
  await form.post(url('/assemblies/{assembly_id}/minutes', { assembly_id: props.assemblyId }), { text: values.text })
  await props.refresh()
  isEditing.value = false
}
</script>

<template>
  <section class="stack">
    <h3>{{ t.minutes }}</h3>
    <AppForm v-if="isEditing || !latest" :form="form" :action="save" :submit-label="t.saveMinutes" secondary>
      <TextField
        v-model="values.text"
        name="text"
        :label="t.minutesText"
        :hint="t.minutesHow"
        rows="6"
        required
        v-bind="limits.text"
      />
      <p v-if="values.text && values.text !== latest?.text">
        <strong>{{ t.minutesUnsaved }}</strong>
      </p>
      <template #buttons>
        <button v-if="latest" type="button" class="button plain" @click="isEditing = false">{{ t.close }}</button>
      </template>
    </AppForm>
    <template v-else>
      <p class="user-text">{{ latest.text }}</p>
      <div>
        <button type="button" class="button" @click="isEditing = true">{{ t.correctMinutes }}</button>
      </div>
    </template>
    <details v-if="versions.length > 1">
      <summary>{{ t.earlierMinutes }}</summary>
      <p v-for="(version, index) in versions.slice(0, -1)" :key="index" class="user-text">
        <strong>{{ formatDateTime(version.written_at) }}</strong>
        {{ version.text }}
      </p>
    </details>
  </section>
</template>
