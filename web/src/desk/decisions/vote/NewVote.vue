<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { useAction } from '../../../api/action'
import { read } from '../../../api/answers'
import { DraftVoteLimits, RecordStudyLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { SubjectView, VoteView } from '../../../api/types'
import { supportNeeded, turnoutNeeded } from '../../../decisions/result/wording'
import { account } from '../../../session/session'
import { toLocalMinute } from '../../../time/calendar'
import { now } from '../../../time/clock'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { withBackground } from '../start/matter'
import SubjectWarning from '../start/SubjectWarning.vue'
import { announcer } from './announcing'
import { t } from './words'

/** One form for draft, rule, roll and notice, with a preview of who votes and when. */
const props = defineProps<{
  matter: { title: string; text: string; subject: string; places: string[]; topic_id?: string }
  /** The vote that decided nothing, and is held again. */
  repeats?: VoteView
}>()
const emit = defineEmits<{ done: [id: string] }>()

const DAY_MS = 86_400_000
const DATE = 10
const DAYS_OPEN = 3
const FEWEST_FOR_SECRECY = 10
const ELECTORATES = {
  households: { kind: 'households', rule: 'CN-2026.residents' },
  adults: { kind: 'adults', rule: 'CN-2026.residents' },
  owners: { kind: 'owners', rule: 'CN-OWNERS.ordinary' },
  major: { kind: 'owners', rule: 'CN-OWNERS.major' },
} as const
type Electorate = keyof typeof ELECTORATES

const dayIn = (days: number): string => toLocalMinute(now() + days * DAY_MS).slice(0, DATE)
const community = account.value!.community!
const places = computed(() => (props.matter.places.includes(community) ? [] : props.matter.places))
const subjects = read(() => '/topics/subjects').answer
const rules = read(() => '/decision-rules').answer
const sizes = read(() => url('/rolls/preview', { places: places.value.join(',') || community })).answer

const before = (Object.keys(ELECTORATES) as Electorate[]).find(
  each =>
    ELECTORATES[each].kind === props.repeats?.roll_kind && ELECTORATES[each].rule === props.repeats.rule_data?.code,
)
const form = reactive({
  title: props.matter.title,
  question: props.repeats ? props.matter.text : props.matter.title,
  background: props.repeats || props.matter.text === props.matter.title ? '' : props.matter.text,
  electorate: before ?? 'households',
  isSecret: props.repeats?.mode !== 'open',
  important: !!props.repeats?.important,
  study: { studied_on: dayIn(0), text: '' },
  opens: '',
  closes: '',
})
const offered = computed<Electorate[]>(() => {
  const subject = subjects.value?.items.find(({ code }) => code === props.matter.subject)
  if (!subject?.of_owners) return ['households', 'adults', 'owners', 'major']
  return subject.major ? ['major'] : ['owners', 'major']
})
const chosen = computed(() => ELECTORATES[form.electorate])
const rule = computed(() => rules.value?.items.find(({ rule }) => rule.code === chosen.value.rule)?.rule)
const size = computed(() => sizes.value?.[chosen.value.kind])
const isSecret = computed(() => form.isSecret && chosen.value.kind !== 'owners')
const wording = computed(() => withBackground(withBackground(form.title, form.question), form.background))
const isLeftToOwners = ({ of_owners, major }: SubjectView): boolean =>
  !!of_owners && (major ? form.electorate === 'major' : chosen.value.kind === 'owners')
const obstacle = computed(() => {
  if (size.value === 0) return t.nobody
  return isSecret.value && (size.value ?? FEWEST_FOR_SECRECY) < FEWEST_FOR_SECRECY ? t.tooFew : ''
})

watch(offered, all => all.includes(form.electorate) || (form.electorate = all[0]!), { immediate: true })
watch(
  () => rule.value?.notice_days,
  days => {
    if (days === undefined || form.opens >= dayIn(days + 1)) return
    form.opens = `${dayIn(days + 1)}T08:00`
    form.closes = `${dayIn(days + DAYS_OPEN)}T18:00`
  },
  { immediate: true },
)

const sending = useAction()
const announce = announcer()
const submit = () =>
  sending.run(async () => {
    const { title, question, background, important, study, opens, closes } = form
    const draft = {
      place: community,
      places: places.value,
      title,
      // The title heads every ballot and notice, so it is not repeated.
      text: withBackground(question === title ? '' : question, background) || title,
      important,
      roll_kind: chosen.value.kind,
      mode: isSecret.value ? ('secret' as const) : ('open' as const),
      topic_id: props.matter.topic_id ?? null,
      topic_subject: props.matter.subject || null,
      repeats: props.repeats?.vote_id ?? null,
    }
    emit('done', await announce({ draft, rule: chosen.value.rule, study, opens, closes }))
  })
</script>

<template>
  <form class="stack" @submit.prevent="submit">
    <label class="field"><span class="label">{{ t.title }}</span><input v-model="form.title" class="input" required v-bind="DraftVoteLimits.title"></label>
    <label class="field"><span class="label">{{ t.text }}</span><textarea v-model="form.question" class="input" rows="2" required v-bind="DraftVoteLimits.text" /></label>
    <label v-if="!repeats" class="field"><span class="label">{{ t.background }}</span><textarea v-model="form.background" class="input" rows="3" v-bind="DraftVoteLimits.text" /></label>
    <label class="field"><span class="label">{{ t.who }}</span>
      <select v-model="form.electorate" class="input"><option v-for="each in offered" :key="each" :value="each">{{ t.electorates[each] }}</option></select>
    </label>
    <SubjectWarning :text="wording" :subject="matter.subject || null" :is-met="isLeftToOwners" />
    <label v-if="chosen.kind !== 'owners'" class="tick"><input v-model="form.isSecret" type="checkbox">{{ t.secret }}</label>
    <label class="tick"><input v-model="form.important" type="checkbox">{{ t.important }}</label>
    <template v-if="form.important">
      <label class="field"><span class="label">{{ t.studiedOn }}</span><input v-model="form.study.studied_on" class="input" type="date" required :max="dayIn(0)"></label>
      <label class="field"><span class="label">{{ t.study }}</span><textarea v-model="form.study.text" class="input" rows="2" required v-bind="RecordStudyLimits.text" /></label>
    </template>
    <label class="field"><span class="label">{{ t.opens }}</span><input v-model="form.opens" class="input" type="datetime-local" required :min="toLocalMinute(now() + (rule?.notice_days ?? 0) * DAY_MS)"></label>
    <label class="field"><span class="label">{{ t.closes }}</span><input v-model="form.closes" class="input" type="datetime-local" required :min="form.opens"></label>
    <section class="card" :aria-label="t.preview" aria-live="polite">
      <p v-if="size !== undefined"><strong>{{ t[chosen.kind](size) }}</strong></p>
      <p v-if="rule">{{ turnoutNeeded(rule, chosen.kind, size) }} {{ supportNeeded(rule, chosen.kind) }}</p>
      <p v-if="rule">{{ t.dates(rule.notice_days, rule.publication_days) }}</p>
    </section>
    <ErrorMessage :error="obstacle || sending.error" />
    <button class="button main" :disabled="sending.busy || !!obstacle">{{ sending.busy ? t.announcing : t.announce }}</button>
  </form>
</template>
