<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { RegisterUpdateReceipt, RegisterUpdateView } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import {
  describeDetails,
  describeNeeds,
  isArrival,
  isOfHousehold,
  joinParts,
  listHouseholdRows,
  updateTitle,
  useDoor,
} from '../../care/updates/updates'
import { t } from '../../care/updates/words'
import { t as care } from '../../care/words'
import { householdLink, personLink } from '../../district/links'
import ChoiceField from '../../forms/ChoiceField.vue'
import { formatDateTime, formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { usePause } from '../../ui/pause'
import ActionBar from '../../ui/layout/ActionBar.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Tag from '../../ui/Tag.vue'
import { localized } from '../../words/words'
import DetailList from '../queue/DetailList.vue'
import DecisionForm from './DecisionForm.vue'

/** One update beside what is on record, with the clerk's steps. Its parent mounts it anew for each state. */
const { update } = defineProps<{ update: RegisterUpdateView }>()
const emit = defineEmits<{ settled: [message: string]; corrected: [] }>()

const door = useDoor(() => update.details.household).data
const formArea = ref<HTMLElement>()
const step = ref<'correct' | 'decline' | 'undo'>()
const confirming = useAction()

// The next update appears at once, and a second click must not confirm it unread.
const { isPaused, pause } = usePause()
pause()

const { person_id: personId, household } = update.details
const registerLink = personId ? personLink(personId) : householdLink(household)

const ANOTHER = 'another'
const choice = ref('')
const matches = computed(() =>
  update.matches.map(({ person_id, address, has_left, phone }) => ({
    value: person_id,
    label: joinParts(address ? localized(address) : t.elsewhere, has_left && t.hasLeft, phone),
  })),
)
const choices = computed(() => [
  ...matches.value.map(({ value, label }) => ({ value, label: joinParts(t.samePerson, label) })),
  { value: ANOTHER, label: t.anotherPerson },
])

const rows = computed((): [string, string | null | undefined][] => {
  const { details, original, settled_at: settledAt } = update
  const residents = door.value?.items.map(({ name, age }) => care.person(name, age))
  return [
    [t.on(details.kind), formatFullDate(details.on)],
    [t.birthday, details.birthday && formatFullDate(details.birthday)],
    [t.idNumber, details.id_number],
    [t.phone, details.phone],
    [t.relation, care.relations[details.relation ?? '']],
    [facts.fields.tenure, details.tenure && facts.options.tenure[details.tenure]],
    [facts.careNeeds, describeNeeds(details.needs)],
    ...listHouseholdRows(update),
    [t.note, details.note],
    [t.movesFrom, update.needs_choice ? null : matches.value[0]?.label],
    [t.onRecord, residents && (residents.join(facts.separator) || t.nobody)],
    [
      t.submitted,
      joinParts(update.is_question ? t.byRegister : update.submitted_by, formatDateTime(update.submitted_at)),
    ],
    [t.original, original && joinParts(updateTitle(original), describeDetails(original))],
    [
      t.states[update.state],
      settledAt ? joinParts(update.settled_by, formatDateTime(settledAt)) : t.due(formatDateTime(update.due_at)),
    ],
    [t.reason, update.reason],
  ]
})
const obstacle = computed(() => {
  const { kind, birthday, person_id, stays_in_district, destination, owners } = update.details
  if (update.is_question) return t.questions[kind] ?? ''
  if (update.person_status) return t.overtaken[update.person_status] ?? ''
  if (stays_in_district && !destination) return t.needsDestination
  if (kind === 'sale' && !owners?.length) return t.needsOwner
  if (update.needs_choice && !choice.value) return t.needsChoice
  if (isArrival(kind)) return birthday ? '' : t.needsBirthday
  return person_id || isOfHousehold(kind) ? '' : t.needsPerson
})

function onDone({ state }: RegisterUpdateReceipt) {
  if (state !== 'waiting') return emit('settled', joinParts(t.states[state], updateTitle(update.details)))
  // A correction that finds namesakes leaves the update waiting.
  step.value = undefined
  choice.value = ''
  emit('corrected')
}

async function confirmUpdate() {
  if (isPaused.value || step.value || obstacle.value) return
  const body = choice.value === ANOTHER ? { is_another_person: true } : { same_as: choice.value || null }
  await confirming.run(async () =>
    onDone(await api.post(url('/register-updates/{update_id}/confirmation', update), body)),
  )
}

async function begin(next: typeof step.value) {
  step.value = next
  await nextTick()
  formArea.value?.querySelector('input')?.focus()
}

if (update.state === 'waiting')
  useKeys([
    { keys: ['y'], name: () => t.confirm, handler: () => void confirmUpdate() },
    { keys: ['e'], name: () => t.correct, handler: () => void begin('correct') },
    { keys: ['n'], name: () => t.decline, handler: () => void begin('decline') },
  ])
</script>

<template>
  <PageLayout :heading="updateTitle(update.details)" narrow>
    <template #above>
      <Tag :tone="update.state === 'waiting' ? 'wait' : undefined">{{ t.states[update.state] }}</Tag>
      <span class="soft">{{ t.title }}</span>
    </template>
    <template #meta>
      <a :href="registerLink">{{ localized(update.address) }}</a>
    </template>
    <div v-if="step" ref="formArea" class="card">
      <DecisionForm :key="step" :update="update" :step="step" @done="onDone" @cancel="step = undefined" />
    </div>
    <div v-else-if="update.state === 'waiting'" class="stack">
      <ChoiceField
        v-if="update.needs_choice"
        v-model="choice"
        name="same_as"
        :label="t.namesakes"
        :options="choices"
        list
        required
      />
      <p v-if="update.details.kind === 'vacancy' && door?.items.length" class="card">
        {{ t.stayOnRecord(door.items.length) }}
      </p>
      <p>{{ obstacle || t.effects[update.details.kind] }}</p>
    </div>
    <DetailList :items="rows" />
    <template v-if="!step && ['waiting', 'confirmed'].includes(update.state)" #bar>
      <ActionBar v-if="update.state === 'waiting'" :label="t.title">
        <button
          v-if="!update.is_question"
          type="button"
          class="button main"
          :disabled="isPaused || confirming.busy || !!obstacle"
          @click="confirmUpdate"
        >
          {{ t.confirm }}
          <KeyCap of="y" />
        </button>
        <button type="button" class="button" :class="{ main: update.is_question }" @click="begin('correct')">
          {{ update.is_question ? t.answer : t.correct }}
          <KeyCap of="e" />
        </button>
        <button type="button" class="button" @click="begin('decline')">
          {{ t.decline }}
          <KeyCap of="n" />
        </button>
        <ErrorMessage :error="confirming.error" />
      </ActionBar>
      <ActionBar v-else :label="t.title">
        <button type="button" class="button" @click="begin('undo')">{{ t.undo }}</button>
      </ActionBar>
    </template>
  </PageLayout>
</template>

<style scoped>
/* A correction's form is longer than the window. */
.card :deep(.form-buttons) {
  position: sticky;
  bottom: calc(-1 * var(--pad));
  padding: var(--gap-3) 0;
  background: var(--paper);
}
</style>
