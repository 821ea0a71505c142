<script setup lang="ts">
import { computed, ref } from 'vue'
import { errorMessage } from '../../api/action'
import { read } from '../../api/answers'
import { HandInErrandLimits } from '../../api/lengths'
import { isTooShort } from '../../api/limits'
import { url } from '../../api/routes'
import End from '../../care/round/End.vue'
import { t } from '../../care/round/words'
import { draft } from '../../forms/legacyDraft'
import { enqueue, waiting } from '../../outbox/outbox'
import { navigate } from '../../router/router'
import { formatDateTime } from '../../time/format'
import { localized, words } from '../../words/words'
import Authorisation from './Authorisation.vue'
import { stateOf, termsOf, unsentStep, type Known } from './errand'
import ErrandForm from './ErrandForm.vue'
import ErrandTerms from './ErrandTerms.vue'

/** An errand with its next steps, or the record of a finished one. Without a network it is as the day's list has it. */
const { id } = defineProps<{ id: string }>()
const { fields } = draft(`errand ${id}`, { signed: false, office: '' }, [])
const isCorrecting = ref(false)

const whole = read(() => url('/round/errands/{commitment_id}', { commitment_id: id }), { isPrivate: true })
const round = read(() => '/round')
const errand = computed((): Known | undefined => {
  const listed = round.answer.value?.items.find(({ commitment_id: each }) => each === id)
  return whole.answer.value ?? (listed?.errand ? { ...listed, errand: listed.errand } : undefined)
})
const unsent = computed(() => unsentStep(id, waiting.value))

async function handIn() {
  const path = url('/round/{commitment_id}/submission', { commitment_id: id })
  const office = fields.value.office.trim()
  await enqueue({ kind: 'errand', path, title: `${t.withOffice(office)} · ${errand.value!.about}`, body: { office } })
  navigate('/today')
}

async function finish() {
  const path = url('/round/{commitment_id}/completion', { commitment_id: id })
  const times = { done_at: Date.now() }
  await enqueue({
    kind: 'errand',
    path,
    title: `${t.errandFinished} · ${errand.value!.about}`,
    body: { signed: true },
    times,
  })
  navigate('/today')
}

async function corrected() {
  await whole.refresh()
  isCorrecting.value = false
  scrollTo(0, 0)
}
const print = () => window.print()
</script>

<template>
  <ErrandForm v-if="isCorrecting && whole.answer.value" :taken="whole.answer.value" @closed="corrected" />
  <template v-else-if="errand">
    <article class="unprinted">
      <header>
        <h1>{{ errand.about }}</h1>
        <p class="soft">{{ localized(errand.address) }}</p>
        <p v-if="errand.taken_at" class="soft">{{ t.takenBy(errand.agent!, formatDateTime(errand.taken_at)) }}</p>
        <p class="label">{{ [unsent?.state ?? stateOf(errand), errand.reason].filter(Boolean).join(words.colon) }}</p>
      </header>
      <ErrandTerms :of="errand" />
      <p v-if="errand.principal === null" class="soft">{{ t.principalMissing }}</p>
      <div class="choice">
        <button v-if="whole.answer.value" type="button" class="button" @click="isCorrecting = true">{{ errand.principal ? t.correct : t.namePrincipal }}</button>
        <button type="button" class="button" @click="print">{{ t.printIt }}</button>
      </div>
      <p v-if="!whole.answer.value && whole.problem.value" class="soft">{{ t.correctLater }}</p>
      <template v-if="!errand.ended_at && !unsent?.ends">
        <form v-if="errand.state === 'open' && !errand.lapsed && !unsent" class="card" @submit.prevent="handIn">
          <label for="office" class="label">{{ t.office }}</label>
          <input id="office" v-model="fields.office" class="input" v-bind="HandInErrandLimits.office">
          <button class="button" :disabled="isTooShort(fields.office, HandInErrandLimits.office)">{{ t.handIn }}</button>
        </form>
        <form class="card" @submit.prevent="finish">
          <label class="tick"><input v-model="fields.signed" type="checkbox"><span>{{ t.returned }}</span></label>
          <button class="button main" :disabled="!fields.signed">{{ t.finish }}</button>
        </form>
        <End v-if="!errand.errand.originals.length" :id="id" :title="errand.about" />
        <p v-else class="soft">{{ t.originalsFirst }}</p>
      </template>
      <details v-if="errand.earlier?.length" class="fold">
        <summary>{{ t.versions(errand.earlier.length) }}</summary>
        <div v-for="(version, at) in errand.earlier" :key="at" class="stack">
          <p>{{ version.about }} · {{ localized(version.address) }}</p>
          <ErrandTerms :of="version" />
          <p class="soft">{{ t.correctedBy(version.corrected_by, formatDateTime(version.corrected_at)) }}</p>
        </div>
      </details>
    </article>
    <Authorisation :terms="termsOf(errand)" :agent="errand.agent ?? ''" :address="localized(errand.address)" />
  </template>
  <p v-else role="status">{{ whole.problem.value ? errorMessage(whole.problem.value) : words.loading }}</p>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-6);
}
</style>
