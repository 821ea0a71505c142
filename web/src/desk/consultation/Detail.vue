<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import type { ConsultationView, SmallHearingView } from '../../api/types'
import Door from '../../phone/courtyard/Door.vue'
import Summary from '../../phone/courtyard/Summary.vue'
import { t as shared } from '../../phone/courtyard/words'
import { places } from '../../shell/session'
import QrCode from '../../ui/QrCode.vue'
import { nameOf } from '../../words/words'
import Correct from './Correct.vue'
import Record from './Record.vue'
import { isConsultation } from '../../phone/courtyard/matters'
import { t } from './words'

/** A consultation or a small hearing as its committee sees it: the link, the print-outs, and what can be done. */
const props = defineProps<{ id: string; matter: ConsultationView | SmallHearingView }>()
const emit = defineEmits<{ changed: [] }>()
type Step = 'record' | 'door' | 'correct' | 'end' | 'cancel'
const step = ref<Step | ''>('')
const isPoster = ref(false)
const steps = computed(
  (): Partial<{ [Name in Step]: string }> =>
    ({
      open: { door: shared.door, correct: t.correct, end: t.end, cancel: t.cancel },
      closed: { correct: t.correct, cancel: t.cancel },
      announced: { record: t.record, correct: t.correctNotice, cancel: t.cancel },
      recorded: { record: t.correctRecord, correct: t.correctNotice },
      cancelled: {},
    })[props.matter.state],
)
const path = computed(() => `/courtyard/${props.id}`)
/** A passer-by reads the public page without signing in; only an answer needs an account. */
const printed = computed(() => {
  if (!isConsultation(props.matter)) return `/public/small-hearings/${props.id}`
  return isPoster.value ? path.value : `/public/consultations/${props.id}`
})
const link = computed(() => location.origin + (isConsultation(props.matter) ? path.value : printed.value))

async function printOut(poster: boolean) {
  isPoster.value = poster
  await nextTick()
  print()
}
function finish() {
  step.value = ''
  emit('changed')
}
</script>

<template>
  <article class="stack">
    <Summary :matter="matter" />
    <label class="field"><span class="label">{{ t.link }}</span><input class="input" readonly :value="link" @focus="($event.target as HTMLInputElement).select()"></label>
    <div class="buttons">
      <button v-if="['open', 'announced'].includes(matter.state)" type="button" class="button" @click="printOut(true)">{{ t.printNotice }}</button>
      <button v-if="matter.state !== 'announced'" type="button" class="button" @click="printOut(false)">{{ t.printResult }}</button>
      <button v-for="(name, each) in steps" :key="each" type="button" class="button" :aria-expanded="step === each" @click="step = step === each ? '' : each">{{ name }}</button>
    </div>
    <Record v-if="step === 'record' && !isConsultation(matter)" :hearing="matter" @done="finish" />
    <Door v-else-if="step === 'door' && isConsultation(matter)" :consultation="matter" @entered="emit('changed')" />
    <Correct v-else-if="step === 'correct' || step === 'end' || step === 'cancel'" :key="step" :matter="matter" :step="step" @done="finish" />
    <Teleport to="body">
      <div class="courtyard-sheet">
        <Summary :matter="matter" :is-poster="isPoster" />
        <figure><QrCode :to="printed" /><figcaption>{{ isPoster && isConsultation(matter) ? t.scan : t.follow }}</figcaption></figure>
        <p>{{ t.by(nameOf(places.find(({ code }) => code === matter.community))) }}</p>
      </div>
    </Teleport>
  </article>
</template>

<style scoped>
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.courtyard-sheet {
  display: none;
}
@media print {
  .courtyard-sheet {
    display: block;
    padding: 10mm;
    font-size: 15pt;
  }
  figure {
    margin: 10mm 0;
    text-align: center;
    break-inside: avoid;
  }
  svg {
    display: block;
    width: 55mm;
    margin: 0 auto 6mm;
  }
  .courtyard-sheet > p {
    text-align: right;
  }
}
</style>
