<script setup lang="ts">
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { errorMessage } from '../../../api/action'
import type { Reading } from '../../../api/answers'
import type { Slips, VoteView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import KeyCap from '../../../ui/KeyCap.vue'
import { chosenBy, choiceName, optionName } from './choices'
import type { Envelope } from './envelopes'
import Lines from './Lines.vue'
import Readings from './Readings.vue'
import Scan from './Scan.vue'
import { numbered, type Scans } from './scans'
import { isUnsent, useEntering } from './slipEntry'
import { t } from './words'

/** Enter slips one after another: the scan, if any, on the left, a line for it on the right, nothing but the number keys. */
const props = defineProps<{ vote: VoteView; slips: Reading<Slips>; envelopes?: Envelope[] | undefined }>()
const { lines, open, differing, restored, enter, takeBack } = useEntering(props.vote, props.slips, props.envelopes)

const scans = shallowRef<Scans>(new Map())
const isResolving = ref(!open.value.length && !!differing.value.length)
/** It stays on the screen when a colleague enters it: what is typed never meets another slip. */
const current = ref<number>()
const typed = ref('')
const fault = ref('')
const field = ref<HTMLInputElement>()

const numbers = computed(() => (isResolving.value ? differing.value.map(({ number }) => number) : open.value))
const isSending = computed(() => lines.value.some(isUnsent))
const missing = computed(() => numbers.value.filter(number => !scans.value.has(number)))
const entries = computed(() =>
  isResolving.value ? differing.value.find(({ number }) => number === current.value)?.entries : undefined,
)
const preview = computed(() => {
  try {
    return typed.value && choiceName(props.vote, chosenBy(typed.value, props.vote))
  } catch {
    return ''
  }
})

const goOn = () => (current.value = numbers.value.find(number => number > (current.value ?? 0)) ?? numbers.value[0])
watch(numbers, () => current.value ?? goOn(), { immediate: true })
void restored.then(() => typed.value || numbers.value.includes(current.value!) || goOn())
watch(isResolving, () => {
  ;[current.value, typed.value, fault.value] = [undefined, '', '']
  goOn()
  focus()
})
const focus = () => void nextTick(() => field.value?.focus())

function take(event: Event) {
  const { files } = event.target as HTMLInputElement
  fault.value = ''
  try {
    scans.value = numbered(files!)
    current.value = undefined
    goOn()
    focus()
  } catch (error) {
    fault.value = errorMessage(error)
  }
}

function submit() {
  const number = current.value!
  try {
    enter({
      number,
      typed: typed.value,
      choice: chosenBy(typed.value, props.vote),
      scan: scans.value.get(number),
      resolves: isResolving.value,
    })
    ;[typed.value, fault.value] = ['', '']
    goOn()
  } catch (error) {
    fault.value = errorMessage(error)
  }
}

function skip() {
  ;[typed.value, fault.value] = ['', '']
  goOn()
  focus()
}

function goBack(event: KeyboardEvent) {
  const last = typed.value ? undefined : takeBack()
  if (!last) return
  event.preventDefault()
  isResolving.value = last.resolves
  ;[current.value, typed.value] = [last.number, last.typed]
}
</script>

<template>
  <section class="entry">
    <div class="tools">
      <label v-if="!envelopes" class="scans"><input class="unseen" type="file" multiple accept="image/*,application/pdf" aria-describedby="scans-how" @change="take"><span class="button">{{ t.scans }}</span></label>
      <p v-if="!envelopes" id="scans-how" class="soft">{{ scans.size ? t.scansTaken(scans.size) : t.scansHow }}</p>
      <fieldset v-if="differing.length || isResolving" class="ways">
        <legend class="unseen">{{ t.entering }}</legend>
        <label><input v-model="isResolving" class="unseen" type="radio" name="way" :value="false"><span class="button">{{ t.toEnter(open.length) }}</span></label>
        <label><input v-model="isResolving" class="unseen" type="radio" name="way" :value="true"><span class="button">{{ t.toResolve(differing.length) }}</span></label>
      </fieldset>
    </div>
    <p v-if="scans.size && missing.length" class="missing">{{ t.scansMissing(missing.join('、')) }}</p>
    <div v-if="current" class="slip">
      <Scan v-if="scans.has(current)" :number="current" :file="scans.get(current)!" />
      <div class="now">
        <h3 v-if="envelopes">{{ envelopes[current - 1]!.name }}</h3>
        <ol class="keys" :aria-label="t.choice(current)">
          <li v-for="(option, index) in vote.options" :key="option"><KeyCap :of="String(index + 1)" alone /> {{ optionName(vote, option) }}</li>
          <li><KeyCap of="0" alone /> {{ t.invalidSlip }}</li>
        </ol>
        <Readings v-if="entries" :vote="vote" :entries="entries" />
        <form class="line" @submit.prevent="submit">
          <label for="choice">{{ envelopes ? t.entering : t.number(current) }}</label>
          <input id="choice" ref="field" v-model="typed" class="input" inputmode="numeric" autocomplete="off" :aria-label="t.choice(current)" aria-describedby="choice-how" :aria-invalid="!!fault" @keydown.backspace="goBack">
          <output for="choice">{{ preview }}</output>
        </form>
        <ErrorMessage :error="fault" />
        <p id="choice-how" class="soft">{{ t.keysHow }}</p>
        <button type="button" class="button" @click="submit">{{ t.enterThis }}</button>
        <button v-if="numbers.length > 1" type="button" class="button" @click="skip">{{ t.skip }}</button>
        <Lines :vote="vote" :lines="lines" :envelopes="envelopes" />
      </div>
    </div>
    <template v-else>
      <ErrorMessage :error="fault" />
      <div v-if="!numbers.length" class="done">
        <h3>{{ isSending ? t.stillSending : t.allEntered }}</h3>
        <p class="soft">{{ t.allEnteredHow }}</p>
        <Lines :vote="vote" :lines="lines" :envelopes="envelopes" />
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
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-3);
  padding: 0;
}
.tools .soft {
  flex: 1 1 14rem;
}
.ways {
  display: flex;
  gap: var(--gap-2);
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
