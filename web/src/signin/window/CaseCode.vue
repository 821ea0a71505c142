<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Shows on request the code of a private matter from a shared phone. The device never stores it. */
const props = defineProps<{ caseId: string }>()
const code = ref('')
const loading = useAction()

const showCode = () =>
  loading.run(async () => (code.value = (await api.get(url('/cases/{case_id}/code', { case_id: props.caseId }))).code))
</script>

<template>
  <section class="stack card unprinted" :aria-label="t.caseCode">
    <p>{{ t.onlyHere }}</p>
    <p v-if="code" role="status">
      <strong>{{ code }}</strong>
    </p>
    <button v-else type="button" class="button" :disabled="loading.busy" @click="showCode">{{ t.caseCode }}</button>
    <ErrorMessage :error="loading.error" />
  </section>
</template>
