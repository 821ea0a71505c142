<script setup lang="ts">
import { ref } from 'vue'
import { url } from '../../api/routes'
import { t as ofAssemblies } from '../../decisions/assembly/words'
import { t } from '../../decisions/vote/words'
import { draft } from '../../forms/legacyDraft'
import { useSteps } from '../../forms/steps'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** 异议 to the published result of an assembly. */
const props = defineProps<{ assemblyId: string }>()
const form = draft(`objection ${props.assemblyId}`, { text: '' }, [])
const fields = form.fields
const isSent = ref(false)
const { act, sending } = useSteps(() => undefined)

async function submit() {
  const path = url('/assemblies/{assembly_id}/objections', { assembly_id: props.assemblyId })
  isSent.value = !(await act(path, { text: fields.value.text.trim() }))
  if (isSent.value) form.clear()
}
</script>

<template>
  <p v-if="isSent" role="status">{{ ofAssemblies.objected }}</p>
  <details v-else>
    <summary>{{ t.object.result }}</summary>
    <form @submit.prevent="submit">
      <label :for="assemblyId">{{ ofAssemblies.objectHow }}</label>
      <textarea :id="assemblyId" v-model="fields.text" class="input" :readonly="sending.busy" required />
      <ErrorMessage :error="sending.error" />
      <button class="button" :disabled="sending.busy">{{ t.handIn }}</button>
    </form>
  </details>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-3);
}
summary {
  min-height: var(--touch);
  color: var(--river);
  line-height: var(--touch);
  cursor: pointer;
}
</style>
