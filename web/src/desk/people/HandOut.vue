<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { download } from '../../api/client'
import { HandOutLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Somebody at the window gets a file with everything that the system knows of them. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const reason = ref('')
const sending = useAction()

async function handOut() {
  await sending.run(async () => {
    await download(url('/people/{person_id}/data', props.person), { body: { reason: reason.value.trim() } })
    emit('done', t.handedOut)
  })
}
</script>

<template>
  <form @submit.prevent="handOut">
    <div>
      <h3>{{ t.handOut }}</h3>
      <p class="soft">{{ t.handOutHow }}</p>
    </div>
    <div class="field">
      <label for="reason">{{ t.handOutWhy(HandOutLimits.reason.minlength) }}</label>
      <input id="reason" v-model="reason" class="input" v-bind="HandOutLimits.reason" required>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.saveFile }}</button>
    <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
</style>
