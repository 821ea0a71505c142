<script setup lang="ts">
import { ref } from 'vue'
import { RaiseTopicLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import type { SubjectView } from '../../api/types'
import { t } from '../../decisions/topics/words'
import { draft } from '../../forms/legacyDraft'
import { enqueue } from '../../outbox/outbox'
import { navigate } from '../../router/router'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'

/** A resident proposes what the community should decide. It is kept and sent like a report. */
defineProps<{ subjects: SubjectView[] }>()
const form = draft('topic', { subject: '', title: '', text: '' }, [])
const fields = form.fields
const fault = ref('')

async function submit() {
  const subject = fields.value.subject
  const [title, text] = [fields.value.title.trim(), fields.value.text.trim()]
  fault.value = subject && !isTooShort(title, RaiseTopicLimits.title) && text ? '' : t.needsAll
  if (fault.value) return
  await enqueue({ kind: 'topic', path: '/topics', title, body: { subject, title, text }, draft: form })
  navigate('/decide')
}
</script>

<template>
  <form novalidate @submit.prevent="submit">
    <header>
      <h1>{{ t.propose }}</h1>
      <p class="soft">{{ t.proposeHow }}</p>
    </header>
    <div class="field">
      <label for="subject">{{ t.subject }}</label>
      <select id="subject" v-model="fields.subject" class="input">
        <option value="" disabled>{{ t.chooseSubject }}</option>
        <option v-for="each in subjects" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <div class="field">
      <label for="title">{{ t.name }}</label>
      <input id="title" v-model="fields.title" class="input" v-bind="RaiseTopicLimits.title" :placeholder="t.nameHow">
    </div>
    <div class="field">
      <label for="text">{{ t.why }}</label>
      <textarea id="text" v-model="fields.text" class="input" rows="5" v-bind="RaiseTopicLimits.text" :placeholder="t.whyHow" />
    </div>
    <ErrorMessage :error="fault" />
    <button class="button main">{{ t.send }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-6);
}
</style>
