<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useAction, errorMessage } from '../../../api/action'
import { read } from '../../../api/answers'
import { isFinal } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import { t } from '../../../decisions/assembly/words'
import { draft } from '../../../forms/legacyDraft'
import { uuid } from '../../../lib/uuid'
import { account } from '../../../session/session'
import { toLocalMinute } from '../../../time/calendar'
import { now } from '../../../time/clock'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { withBackground } from '../start/matter'
import SubjectWarning from '../start/SubjectWarning.vue'
import { bodyOf, isUnfit, NOTHING_TYPED, useRegistered, type Who } from './entitled'
import EntitledFields from './EntitledFields.vue'
import { RESIDENTS_NOTICE_DAYS, ruleOf } from './quorum'
import Register from './Register.vue'

/** 召集: the one form that gives notice of an assembly, with its agenda. */
const props = defineProps<{ matter?: { title: string; text: string; subject: string; topic_id?: string } }>()
const emit = defineEmits<{ done: [id: string] }>()

const DAY_MS = 86_400_000
const id = useId()
const form = draft(
  `assembly ${props.matter?.title ?? ''}`,
  {
    who: 'representatives' as Who,
    title: props.matter?.title ?? '',
    heldAt: `${toLocalMinute(now() + (RESIDENTS_NOTICE_DAYS + 1) * DAY_MS).slice(0, 10)}T09:00`,
    venue: '',
    typed: NOTHING_TYPED,
    agenda: [
      { question: withBackground(props.matter?.title ?? '', props.matter?.text), topic: props.matter?.topic_id ?? '' },
    ],
  },
  [],
)
const fields = form.fields
const topics = read(() => url('/topics', { community: account.value?.community, limit: 100 })).answer
const decidable = computed(() => topics.value?.items.filter(each => each.may_be_decided) ?? [])
const sending = useAction()
let nextKey = ''

const { registered, problem } = useRegistered(() => fields.value.who)
const isRegisterOpen = ref(false)
/** Only the first item is the matter whose subject was chosen. */
const subjectOf = (at: number): string | null => (!at && props.matter?.subject) || null

async function convene() {
  const { who, typed, title, venue, heldAt } = fields.value
  const agenda = fields.value.agenda.map(({ question, topic }, at) => ({
    question,
    topic_id: topic || null,
    topic_subject: topic ? null : subjectOf(at),
  }))
  const body = {
    rule: ruleOf(who),
    title,
    venue,
    held_at: `${heldAt}:00+08:00`,
    agenda,
    ...bodyOf(who, typed, registered.value),
  }
  const receipt = await api.post('/assemblies', body, { key: nextKey || form.key() })
  form.clear()
  emit('done', receipt.assembly_id)
}
const submit = () => sending.run(convene, error => void (isFinal(error) && (nextKey = uuid())))
</script>

<template>
  <form class="convene" @submit.prevent="submit">
    <h3>{{ t.convene }}</h3>
    <div class="field">
      <label :for="`${id}rule`">{{ t.who }}</label>
      <select :id="`${id}rule`" v-model="fields.who" class="input" @change="fields.typed = { ...NOTHING_TYPED }">
        <option v-for="(name, who) in t.meetings" :key="who" :value="who">{{ name }}</option>
      </select>
    </div>
    <div class="field"><label :for="`${id}title`">{{ t.title }}</label><input :id="`${id}title`" v-model="fields.title" class="input" :readonly="sending.busy" required></div>
    <div class="field"><label :for="`${id}at`">{{ t.heldAt }}</label><input :id="`${id}at`" v-model="fields.heldAt" class="input" type="datetime-local" :min="toLocalMinute()" required></div>
    <div class="field"><label :for="`${id}venue`">{{ t.venue }}</label><input :id="`${id}venue`" v-model="fields.venue" class="input" :readonly="sending.busy" required></div>
    <EntitledFields v-if="registered !== undefined" v-model="fields.typed" :who="fields.who" :registered="registered" />
    <p v-else-if="problem" class="fault" role="alert">{{ errorMessage(problem) }}</p>
    <details v-if="fields.who === 'representatives'" @toggle="isRegisterOpen = true">
      <summary>{{ t.keepRegister }}</summary>
      <Register v-if="isRegisterOpen" />
    </details>
    <div v-for="(point, at) in fields.agenda" :key="at" class="field">
      <label :for="`${id}point${at}`">{{ t.point(at + 1) }}</label>
      <textarea :id="`${id}point${at}`" v-model="point.question" class="input" :readonly="sending.busy" required />
      <label :for="`${id}topic${at}`">{{ t.topic(at + 1) }}</label>
      <select :id="`${id}topic${at}`" v-model="point.topic" class="input">
        <option value="">{{ t.noTopic }}</option>
        <option v-for="each in decidable" :key="each.topic_id" :value="each.topic_id">{{ each.title }}</option>
      </select>
      <SubjectWarning v-if="!point.topic" :text="point.question" :subject="subjectOf(at)" />
      <button v-if="at" type="button" class="button plain" @click="fields.agenda.splice(at, 1)">{{ t.removePoint }}</button>
    </div>
    <button type="button" class="button" @click="fields.agenda.push({ question: '', topic: '' })">{{ t.addPoint }}</button>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy || registered === undefined || isUnfit(fields.who, fields.typed, registered)">{{ t.giveNotice }}</button>
  </form>
</template>

<style scoped>
.convene {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
.button {
  justify-self: start;
}
</style>
