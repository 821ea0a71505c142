<script setup lang="ts">
import { computed, useId } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { now } from '../../api/time'
import { isFinal } from '../../outbox/delivery'
import { draft } from '../../outbox/draft'
import { uuid } from '../../outbox/ids'
import { account } from '../../shell/session'
import { minuteOf, thisMinute } from '../forms/form'
import { hasEnoughRepresentatives, OF_REPRESENTATIVES, OF_RESIDENTS, quorum, RESIDENTS_NOTICE_DAYS } from './quorum'
import { t } from './words'

/** 召集: the one form that gives notice of an assembly, with its agenda. */
const props = defineProps<{ matter?: { title: string; subject: string; topic_id?: string } }>()
const emit = defineEmits<{ done: [id: string] }>()

const DAY_MS = 86_400_000
const id = useId()
const form = draft(
  `assembly ${props.matter?.title ?? ''}`,
  {
    rule: OF_REPRESENTATIVES,
    title: props.matter?.title ?? '',
    heldAt: `${minuteOf(now() + (RESIDENTS_NOTICE_DAYS + 1) * DAY_MS).slice(0, 10)}T09:00`,
    venue: '',
    number: '' as number | '',
    officers: '' as number | '',
    agenda: [{ question: props.matter?.title ?? '', topic: props.matter?.topic_id ?? '' }],
  },
  [],
)
const fields = form.fields
const topics = read(() => url('/topics', { community: account.value?.community, limit: 100 })).answer
const decidable = computed(() => topics.value?.items.filter(each => each.may_be_decided) ?? [])
const sending = attempt()
let nextKey = ''

const isOfRepresentatives = computed(() => fields.value.rule === OF_REPRESENTATIVES)
const number = computed(() => Number(fields.value.number))
const all = computed(() => number.value + (isOfRepresentatives.value ? Number(fields.value.officers) : 0))
const counts = computed(() => (isOfRepresentatives.value ? { m: all.value, reps: number.value } : { n: all.value }))
const isUnfit = computed(() => !hasEnoughRepresentatives(number.value, all.value))

async function convene() {
  const { rule, title, venue, heldAt } = fields.value
  const agenda = fields.value.agenda.map(({ question, topic }, at) => ({
    question,
    topic_id: topic || null,
    topic_subject: (!topic && !at && props.matter?.subject) || null,
  }))
  const body = { rule, title, venue, held_at: `${heldAt}:00+08:00`, counts: counts.value, agenda }
  const receipt = await api.post('/assemblies', { key: nextKey || form.key(), body })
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
      <select :id="`${id}rule`" v-model="fields.rule" class="input">
        <option :value="OF_REPRESENTATIVES">{{ t.ofRepresentatives }}</option>
        <option :value="OF_RESIDENTS">{{ t.ofResidents }}</option>
      </select>
    </div>
    <div class="field"><label :for="`${id}title`">{{ t.title }}</label><input :id="`${id}title`" v-model="fields.title" class="input" required></div>
    <div class="field"><label :for="`${id}at`">{{ t.heldAt }}</label><input :id="`${id}at`" v-model="fields.heldAt" class="input" type="datetime-local" :min="thisMinute()" required></div>
    <div class="field"><label :for="`${id}venue`">{{ t.venue }}</label><input :id="`${id}venue`" v-model="fields.venue" class="input" required></div>
    <div class="field"><label :for="`${id}number`">{{ isOfRepresentatives ? t.representatives : t.residents }}</label><input :id="`${id}number`" v-model.number="fields.number" class="input" type="number" min="1" required></div>
    <div v-if="isOfRepresentatives" class="field"><label :for="`${id}officers`">{{ t.officers }}</label><input :id="`${id}officers`" v-model.number="fields.officers" class="input" type="number" min="0" required></div>
    <p v-if="isUnfit" class="fault">{{ t.fewRepresentatives }}</p>
    <p v-else-if="all" role="status">{{ t.entitled(all, quorum(fields.rule, counts)) }} {{ t.published }}</p>
    <div v-for="(point, at) in fields.agenda" :key="at" class="field">
      <label :for="`${id}point${at}`">{{ t.point(at + 1) }}</label>
      <textarea :id="`${id}point${at}`" v-model="point.question" class="input" required />
      <label :for="`${id}topic${at}`">{{ t.topic(at + 1) }}</label>
      <select :id="`${id}topic${at}`" v-model="point.topic" class="input">
        <option value="">{{ t.noTopic }}</option>
        <option v-for="each in decidable" :key="each.topic_id" :value="each.topic_id">{{ each.title }}</option>
      </select>
      <button v-if="at" type="button" class="button plain" @click="fields.agenda.splice(at, 1)">{{ t.removePoint }}</button>
    </div>
    <button type="button" class="button" @click="fields.agenda.push({ question: '', topic: '' })">{{ t.addPoint }}</button>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <button class="button main" :disabled="sending.busy || isUnfit">{{ t.giveNotice }}</button>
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
