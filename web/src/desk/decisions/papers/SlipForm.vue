<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import type { Query } from '../../../api/query'
import type { Slips, VoteView } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import ChoiceField from '../../../forms/ChoiceField.vue'
import FileButton from '../../../forms/FileButton.vue'
import { useForm } from '../../../forms/form'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import KeyCap from '../../../ui/KeyCap.vue'
import { parseChoice, choiceName, optionName } from './choices'
import ConflictingEntries from './ConflictingEntries.vue'
import type { Envelope } from './envelopes'
import RecentEntries from './RecentEntries.vue'
import Scan from './Scan.vue'
import { indexScans, type Scans } from './scans'
import { isUnsent, useSlipQueue } from './slipEntry'
import { t } from './words'

/** Enters paper ballots (slips) one by one with the number keys, beside an optional scan. */
const props = defineProps<{ vote: VoteView; slips: Query<Slips>; envelopes?: Envelope[] | undefined }>()
const { lines, remainingNumbers, disputedSlips, restored, enter, takeBack } = useSlipQueue(
  props.vote,
  props.slips,
  props.envelopes,
)

const scans = shallowRef<Scans>(new Map())
/** Whether the clerk settles slips that two others entered differently, instead of entering new ones. */
const isResolving = ref(!remainingNumbers.value.length && !!disputedSlips.value.length)
/** The slip being entered. It stays even if a colleague enters it, so that input never lands on a different one. */
const currentNumber = ref<number>()
/** The option numbers typed for this slip. Never locked or reset automatically: clerks type the next slip at once. */
const form = useForm({ draft: false, initial: { digits: '' }, keepValues: true })
const { values } = form
const field = ref<HTMLInputElement>()

const slipNumbers = computed(() =>
  isResolving.value ? disputedSlips.value.map(({ number }) => number) : remainingNumbers.value,
)
const modes = computed(() => [
  { value: false, label: t.toEnter(remainingNumbers.value.length) },
  { value: true, label: t.toResolve(disputedSlips.value.length) },
])
const isSending = computed(() => lines.value.some(isUnsent))
const numbersWithoutScan = computed(() => slipNumbers.value.filter(number => !scans.value.has(number)))
const conflictingEntries = computed(() =>
  isResolving.value ? disputedSlips.value.find(({ number }) => number === currentNumber.value)?.entries : undefined,
)
const typedChoiceName = computed(() => {
  try {
    return values.digits && choiceName(props.vote, parseChoice(values.digits, props.vote))
  } catch {
    return ''
  }
})

/** Move to the next higher slip number, or wrap around to the first. */
function advance() {
  currentNumber.value = slipNumbers.value.find(number => number > (currentNumber.value ?? 0)) ?? slipNumbers.value[0]
}

function showNextSlip() {
  form.reset()
  advance()
  void nextTick(() => field.value?.focus())
}

function showFirstSlip() {
  currentNumber.value = undefined
  showNextSlip()
}

function loadScans(event: Event) {
  scans.value = indexScans((event.target as HTMLInputElement).files!)
  showFirstSlip()
}

function enterSlip() {
  const number = currentNumber.value!
  const choice = parseChoice(values.digits, props.vote)
  enter({ number, typed: values.digits, choice, scan: scans.value.get(number), resolves: isResolving.value })
  showNextSlip()
}

/** Backspace in the empty field reopens the previous slip. */
function onBackspace(event: KeyboardEvent) {
  const previous = values.digits ? undefined : takeBack()
  if (!previous) return
  event.preventDefault()
  isResolving.value = previous.resolves
  currentNumber.value = previous.number
  values.digits = previous.typed
}

advance()
watch(isResolving, showFirstSlip)
watch(slipNumbers, () => {
  if (!currentNumber.value) advance()
})
void restored.then(() => {
  if (!values.digits && !slipNumbers.value.includes(currentNumber.value!)) advance()
})
</script>

<template>
  <section class="entry">
    <div class="sources">
      <FileButton
        v-if="!envelopes"
        :label="t.scans"
        multiple
        accept="image/*,application/pdf"
        aria-describedby="scans-how"
        @change="form.submit(() => loadScans($event))"
      />
      <p v-if="!envelopes" id="scans-how" class="soft">{{ scans.size ? t.scansTaken(scans.size) : t.scansHow }}</p>
      <ChoiceField
        v-if="disputedSlips.length || isResolving"
        v-model="isResolving"
        :label="t.entering"
        hide-label
        :options="modes"
      />
    </div>
    <p v-if="scans.size && numbersWithoutScan.length" class="missing">
      {{ t.scansMissing(numbersWithoutScan.join('、')) }}
    </p>
    <div v-if="currentNumber" class="slip">
      <Scan v-if="scans.has(currentNumber)" :number="currentNumber" :file="scans.get(currentNumber)!" />
      <div class="now">
        <h3 v-if="envelopes">{{ envelopes[currentNumber - 1]!.name }}</h3>
        <ol class="keys" :aria-label="t.choice(currentNumber)">
          <li v-for="(option, index) in vote.options" :key="option">
            <KeyCap :of="String(index + 1)" alone />
            {{ optionName(vote, option) }}
          </li>
          <li>
            <KeyCap of="0" alone />
            {{ t.invalidSlip }}
          </li>
        </ol>
        <ConflictingEntries v-if="conflictingEntries" :vote="vote" :entries="conflictingEntries" />
        <AppForm :form="form" :action="enterSlip" :submit-label="t.enterThis">
          <div class="line">
            <label for="choice">{{ envelopes ? t.entering : t.number(currentNumber) }}</label>
            <input
              id="choice"
              ref="field"
              v-model="values.digits"
              class="input"
              inputmode="numeric"
              autocomplete="off"
              :aria-label="t.choice(currentNumber)"
              aria-describedby="choice-how"
              :aria-invalid="!!form.error"
              @keydown.backspace="onBackspace"
            />
            <output for="choice">{{ typedChoiceName }}</output>
          </div>
          <p id="choice-how" class="soft">{{ t.keysHow }}</p>
          <template #buttons>
            <button v-if="slipNumbers.length > 1" type="button" class="button" @click="showNextSlip">
              {{ t.skip }}
            </button>
          </template>
        </AppForm>
        <RecentEntries :vote="vote" :lines="lines" :envelopes="envelopes" />
      </div>
    </div>
    <template v-else>
      <ErrorMessage :error="form.error" />
      <div v-if="!slipNumbers.length" class="done">
        <h3>{{ isSending ? t.stillSending : t.allEntered }}</h3>
        <p class="soft">{{ t.allEnteredHow }}</p>
        <RecentEntries :vote="vote" :lines="lines" :envelopes="envelopes" />
      </div>
    </template>
  </section>
</template>

<style scoped>
.entry,
.now,
.done {
  display: grid;
  align-content: start;
  gap: var(--gap-4);
  min-width: 0;
}
.sources {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-3);
  padding: 0;
}
.sources .soft {
  flex: 1 1 14rem;
}
.done {
  max-width: 34rem;
}
.missing {
  color: var(--lantern);
  font-weight: 600;
}
.keys {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2) var(--gap-6);
}
.keys li {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
  font-size: var(--size-l);
}
.line {
  display: grid;
  align-items: center;
  gap: var(--gap-3);
  font-size: var(--size-xl);
  font-weight: 650;
  font-variant-numeric: tabular-nums;
  grid-template-columns: 4.5rem 6rem 1fr;
}
.line .input {
  min-height: 3rem;
}
@media (min-width: 75rem) {
  .slip {
    display: grid;
    gap: var(--gap-8);
    grid-template-columns: minmax(0, 1fr) 25rem;
  }
}
@media (max-width: 74.99rem) {
  .slip {
    display: grid;
    gap: var(--gap-4);
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
