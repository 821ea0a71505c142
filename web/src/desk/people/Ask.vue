<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { NoteDataRequestLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { DataWish, PersonView } from '../../api/types'
import { uuid } from '../../lib/uuid'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** Somebody at the window asks to have their data corrected or deleted. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const kind = ref<DataWish>('deletion')
const text = ref('')
const sending = useAction()
const key = uuid()

async function note() {
  await sending.run(async () => {
    await api.post(
      url('/people/{person_id}/data-requests', props.person),
      { kind: kind.value, text: text.value.trim() },
      { key },
    )
    emit('done', t.isNoted)
  })
}
</script>

<template>
  <form @submit.prevent="note">
    <div>
      <h3>{{ t.noteRequest }}</h3>
      <p class="soft">{{ t.noteHow }}</p>
    </div>
    <fieldset>
      <legend class="unseen">{{ t.noteRequest }}</legend>
      <label v-for="(name, value) in t.wishes" :key="value" class="tick"><input v-model="kind" type="radio" name="wish" :value="value">{{ name }}</label>
    </fieldset>
    <div class="field">
      <label for="wish-text">{{ t.theirWords }}</label>
      <textarea id="wish-text" v-model="text" class="input" rows="3" v-bind="NoteDataRequestLimits.text" :required="kind === 'correction'" />
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.note }}</button>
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
