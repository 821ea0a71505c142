<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { WriteAssemblyMinutesLimits as limits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { AssemblyMinutes } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { draft } from '../../../forms/legacyDraft'
import { formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'

/** 会议记录: what was said. Attendance and results are added on paper by themselves. */
const props = defineProps<{ assemblyId: string; versions: AssemblyMinutes[]; refresh: () => Promise<unknown> }>()
const id = useId()
const { fields, clear } = draft(`assembly-minutes ${props.assemblyId}`, { text: '' }, [])
const latest = computed(() => props.versions[props.versions.length - 1])
const isEditing = ref(false)
const sending = useAction()

function edit() {
  fields.value.text ||= latest.value!.text
  isEditing.value = true
}

const save = () =>
  sending.run(async () => {
    await api.post(url('/assemblies/{assembly_id}/minutes', { assembly_id: props.assemblyId }), {
      text: fields.value.text,
    })
    await props.refresh()
    clear()
    isEditing.value = false
  })
</script>

<template>
  <section class="stack">
    <h3>{{ t.minutes }}</h3>
    <form v-if="isEditing || !latest" class="stack" @submit.prevent="save">
      <div class="field"><label :for="id">{{ t.minutesText }}</label><textarea :id="id" v-model="fields.text" class="input" :readonly="sending.busy" rows="6" required v-bind="limits.text" /></div>
      <p class="soft">{{ t.minutesHow }}</p>
      <p v-if="fields.text && fields.text !== latest?.text"><strong>{{ t.minutesUnsaved }}</strong></p>
      <ErrorMessage :error="sending.error" />
      <div class="buttons">
        <button class="button" :disabled="sending.busy">{{ t.saveMinutes }}</button>
        <button v-if="latest" type="button" class="button plain" @click="isEditing = false">{{ t.close }}</button>
      </div>
    </form>
    <template v-else>
      <p class="text">{{ latest.text }}</p>
      <div><button type="button" class="button" @click="edit">{{ t.correctMinutes }}</button></div>
    </template>
    <details v-if="versions.length > 1">
      <summary>{{ t.earlierMinutes }}</summary>
      <p v-for="(each, at) in versions.slice(0, -1)" :key="at" class="text"><strong>{{ formatDateTime(each.written_at) }}</strong> {{ each.text }}</p>
    </details>
  </section>
</template>

<style scoped>
.text {
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
