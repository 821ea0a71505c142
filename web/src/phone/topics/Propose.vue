<script setup lang="ts">
import { ref } from 'vue'
import { isTooShort } from '../../api/limits'
import { RaiseTopicLimits } from '../../api/lengths'
import type { SubjectView } from '../../api/types'
import { draft } from '../../outbox/draft'
import { keep } from '../../outbox/outbox'
import { go } from '../../shell/router'
import { nameOf } from '../../words/words'
import { said } from './words'

/** A resident proposes what the community should decide. It is kept and sent like a report. */
defineProps<{ subjects: SubjectView[] }>()
const form = draft('topic', { subject: '', title: '', text: '' }, [])
const typed = form.said
const fault = ref('')

async function submit() {
  const subject = typed.value.subject
  const [title, text] = [typed.value.title.trim(), typed.value.text.trim()]
  fault.value = subject && !isTooShort(title, RaiseTopicLimits.title) && text ? '' : said.needsAll
  if (fault.value) return
  await keep({ kind: 'topic', path: '/topics', title, body: { subject, title, text }, draft: form })
  go('/decide')
}
</script>

<template>
  <form novalidate @submit.prevent="submit">
    <header>
      <h1>{{ said.propose }}</h1>
      <p class="soft">{{ said.proposeHow }}</p>
    </header>
    <div class="field">
      <label for="subject">{{ said.subject }}</label>
      <select id="subject" v-model="typed.subject" class="input">
        <option value="" disabled>{{ said.chooseSubject }}</option>
        <option v-for="each in subjects" :key="each.code" :value="each.code">{{ nameOf(each) }}</option>
      </select>
    </div>
    <div class="field">
      <label for="title">{{ said.name }}</label>
      <input id="title" v-model="typed.title" class="input" v-bind="RaiseTopicLimits.title" :placeholder="said.nameHow">
    </div>
    <div class="field">
      <label for="text">{{ said.why }}</label>
      <textarea id="text" v-model="typed.text" class="input" rows="5" v-bind="RaiseTopicLimits.text" :placeholder="said.whyHow" />
    </div>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <button class="button main">{{ said.send }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-6);
}
</style>
