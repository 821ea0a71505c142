<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { TakeErrandLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { ErrandView } from '../../api/types'
import Person from '../../care/Person.vue'
import { t } from '../../care/round/words'
import { draft } from '../../forms/legacyDraft'
import { enqueue } from '../../outbox/outbox'
import { readHomes } from '../../place/offlineLedger'
import { prefilled } from '../../place/prefill'
import { navigate, id } from '../../router/router'
import { account } from '../../session/session'
import { localDay } from '../../time/calendar'
import { localized, nameOf } from '../../words/words'
import Authorisation from './Authorisation.vue'
import { bodyOf, faultsIn, termsOf, type Terms } from './errand'

/** The authorisation of a new errand, or the correction of one that is `taken`. */
const { taken } = defineProps<{ taken?: ErrandView }>()
const emit = defineEmits<{ closed: [] }>()

const DAYS = 30
const before: Terms = taken
  ? termsOf(taken)
  : { household: null, about: '', scope: '', deputy: '', until: localDay(DAYS), originals: '', copies: '' }
const begun = prefilled()
const form = draft(
  taken ? `errand-correction ${taken.commitment_id} ${taken.earlier.length}` : `errand ${id.value}`,
  { ...before, person: taken?.principal?.person_id ?? null, signed: false },
  [],
  // What was left unfinished for somebody else does not belong into this authorisation.
  'person' in begun,
)
const { fields } = form
Object.assign(fields.value, begun)
const faults = ref<string[]>([])
const sending = useAction()

const homes = readHomes()
const address = computed(
  () =>
    nameOf(homes.answer.value?.items.find(({ code }) => code === fields.value.household)) || localized(taken?.address),
)
/** Naming who has signed changes nothing on the paper. */
const needsSignature = computed(() => !taken || JSON.stringify(bodyOf(fields.value)) !== JSON.stringify(bodyOf(before)))

const faultsOf = (): string[] =>
  [
    !fields.value.household && homes.answer.value?.items.length === 0 && t.errandNeedsHome,
    ...faultsIn(fields.value, taken?.due_on),
    needsSignature.value && !fields.value.signed && t.needsSignature,
  ].flatMap(fault => fault || [])

function close() {
  form.clear()
  emit('closed')
}

async function save() {
  faults.value = faultsOf()
  if (faults.value.length) return
  const body = { ...bodyOf(fields.value), person_id: fields.value.person, signed: fields.value.signed }
  if (taken)
    return sending.run(() => api.post(url('/round/errands/{commitment_id}/corrections', taken), body).then(close))
  const title = [address.value, body.about].join(' · ')
  await enqueue({ kind: 'errand', path: '/round/errands', title, body, times: { done_at: Date.now() }, draft: form })
  navigate('/today')
}
const print = () => window.print()
</script>

<template>
  <form class="unprinted" novalidate @submit.prevent="save">
    <h1>{{ taken ? t.correctErrand : t.takeErrand }}</h1>
    <Person v-model="fields.person" v-model:household="fields.household" :label="t.home" :unavailable="t.principalLater">
      <p v-if="fields.household" class="soft">{{ fields.person ? t.principalReads : t.choosePrincipal }}</p>
    </Person>
    <div class="field">
      <label for="about">{{ t.matter }}</label>
      <input id="about" v-model="fields.about" class="input" :readonly="sending.busy" v-bind="TakeErrandLimits.about" :placeholder="t.matterHow">
    </div>
    <div class="field">
      <label for="scope">{{ t.scope }}</label>
      <input id="scope" v-model="fields.scope" class="input" :readonly="sending.busy" v-bind="TakeErrandLimits.scope" :placeholder="t.scopeHow">
    </div>
    <div class="field">
      <label for="deputy">{{ t.deputy }}</label>
      <input id="deputy" v-model="fields.deputy" class="input" :readonly="sending.busy" v-bind="TakeErrandLimits.deputy">
    </div>
    <div class="field">
      <label for="until">{{ t.until }}</label>
      <input id="until" v-model="fields.until" class="input" type="date">
    </div>
    <div class="field">
      <label for="originals">{{ t.originals }}</label>
      <textarea id="originals" v-model="fields.originals" class="input" :readonly="sending.busy" rows="2" :placeholder="t.originalsHow" />
    </div>
    <div class="field">
      <label for="copies">{{ t.copies }}</label>
      <textarea id="copies" v-model="fields.copies" class="input" :readonly="sending.busy" rows="2" :placeholder="t.copiesHow" />
    </div>
    <button type="button" class="button" @click="print">{{ t.printIt }}</button>
    <label v-if="needsSignature" class="tick"><input v-model="fields.signed" type="checkbox"><span>{{ taken ? t.isSignedAgain : t.isSigned }}</span></label>
    <p v-if="taken" class="soft">{{ t.earlierStays }}</p>
    <div v-if="faults.length" class="fault" role="alert"><p v-for="each in faults" :key="each">{{ each }}</p></div>
    <p v-else-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
    <button v-if="taken" type="button" class="button plain" @click="close">{{ t.leaveAsItIs }}</button>
  </form>
  <Authorisation :terms="fields" :agent="taken?.agent ?? account?.display_name ?? ''" :address="address" />
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-6);
}
</style>
