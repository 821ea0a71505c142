<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction, errorMessage } from '../../../api/action'
import { read } from '../../../api/answers'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import { hasRole } from '../../../session/session'
import { useNow } from '../../../time/clock'
import { formatDateTime } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Listing from '../../../ui/Listing.vue'
import '../decisions.css'
import ActionForm from '../../../steps/ActionForm.vue'
import { t as ofForms } from '../../../steps/words'
import './assembly.css'
import { t } from '../../../decisions/assembly/words'
import TakeObjection from '../TakeObjection.vue'
import CorrectEntitled from './CorrectEntitled.vue'
import Minutes from './Minutes.vue'
import { useNames } from './names'
import Point from './Point.vue'
import Prints from './Prints.vue'
import { entitled, quorum } from './quorum'
import { attendance, origin } from './sentences'
import SignIn from './SignIn.vue'

/** One assembly, from its notice to the work that it has led to. */
const props = defineProps<{ assemblyId: string }>()
const emit = defineEmits<{ changed: [] }>()

const ANSWER = 'assembly.answer_objection'
const ids = { assembly_id: props.assemblyId }
const found = read(() => url('/assemblies/{assembly_id}', ids))
const assembly = found.answer
const kept = read(() => url('/assemblies/{assembly_id}/record', ids), { isPrivate: true })
const record = kept.answer
const names = useNames(() => [
  ...(record.value?.members.map(each => each.person_id) ?? []),
  ...(record.value?.signed_in ?? []),
])
const sending = useAction()
/** A head count, which takes the place of the sign-ins. */
const typed = ref<number | ''>('')
/** An assembly that is entered from paper, hours or days later, keeps the time of its notice. */
const LATE_MS = 7_200_000
const isEnteredLater = ref(false)
/** The step, or the objection, whose form is open. */
const open = ref('')

const least = computed(() => quorum(assembly.value!.rule, assembly.value!.counts))
const present = computed(() => (typed.value === '' ? (assembly.value!.present ?? 0) : typed.value))
const missing = computed(() => least.value - present.value)
const hasRegister = computed(() => !!assembly.value!.entitled?.registered)
/** People arrive and leave until the first hands are counted. */
const isGathering = computed(
  () =>
    ['convened', 'open'].includes(assembly.value!.state) &&
    assembly.value!.agenda.every(({ passed }) => passed === null),
)
const hasMet = computed(() => ['open', 'closed', 'published', 'certified'].includes(assembly.value!.state))
/** An objection that was upheld and has not led to a correction yet. */
const upheld = computed(() => {
  const corrected = assembly.value?.agenda.flatMap(({ earlier = [] }) => earlier.map(each => each.objection_id))
  return assembly.value?.objections.find(each => each.upheld && !corrected?.includes(each.objection_id))?.objection_id
})
const clock = useNow()
const isOnDisplay = computed(() => clock.value < Date.parse(assembly.value!.certifiable_from ?? ''))
const isCounted = computed(() => assembly.value?.agenda.every(({ passed }) => passed !== null))
const others = computed(() => {
  const steps: Record<string, string[]> = {
    convened: ['assembly.adjourn', 'assembly.cancel'],
    open: isGathering.value && missing.value > 0 ? ['assembly.adjourn'] : [],
    adjourned: ['assembly.reconvene', 'assembly.cancel'],
    published: upheld.value ? ['assembly.cancel'] : [],
  }
  return hasRole('committee') ? (steps[assembly.value!.state] ?? []) : []
})

const reread = () => Promise.all([found.refresh(), kept.refresh()])

async function refresh() {
  open.value = ''
  await reread()
  emit('changed')
}

const move = (step: 'open' | 'close' | 'publish' | 'certify', more = {}) =>
  api.post(url('/assemblies/{assembly_id}/steps', ids), { step, ...more })
/** The page is read again after a failure too: of two requests, the first may have been carried out. */
const run = (action: () => Promise<unknown>) => sending.run(() => action().finally(refresh))

const begin = () =>
  run(async () => {
    if (typed.value !== '') await api.post(url('/assemblies/{assembly_id}/attendance', ids), { present: typed.value })
    await move('open', { as_announced: isEnteredLater.value })
    typed.value = ''
  })
const publish = () =>
  run(async () => {
    if (assembly.value!.state === 'open') await move('close')
    await move('publish')
  })
</script>

<template>
  <Listing v-if="!assembly" :reading="found" :empty="false" nothing="" />
  <article v-else class="decision assembly">
    <header>
      <p class="soft">{{ t.kind }} · {{ t.states[assembly.state] }}</p>
      <h2>{{ assembly.title }}</h2>
      <p>{{ formatDateTime(assembly.opened_at ?? assembly.held_at) }} · {{ assembly.venue }}</p>
      <p>{{ attendance(assembly) }}</p>
      <p class="soft">{{ origin(assembly) }}</p>
      <p v-if="assembly.reason">{{ assembly.reason }}</p>
      <p><a :href="`/public/assemblies/${assemblyId}`" target="_blank">{{ t.publicPage }}</a></p>
    </header>
    <div class="now whole">
      <Prints v-if="record" :assembly="assembly" :record="record" :names="names" />
      <p v-else-if="kept.problem.value" class="fault" role="alert">{{ errorMessage(kept.problem.value) }}</p>
      <section v-if="isGathering && (hasRegister || assembly.state === 'convened')" class="next">
        <p class="quorum" role="status"><strong>{{ t.here(present, assembly.entitled?.electorate) }}</strong> {{ missing > 0 ? t.missing(missing, assembly.entitled?.electorate) : t.enough }}</p>
        <details v-if="record && hasRegister" :open="assembly.state === 'convened'">
          <summary>{{ assembly.state === 'convened' ? t.signIn : t.lateOrLeft }}</summary>
          <SignIn :assembly="assembly" :record="record" :names="names" :refresh="reread" />
        </details>
        <form v-if="assembly.state === 'convened'" class="stack" @submit.prevent="begin">
          <div class="field"><label for="present">{{ hasRegister ? t.presentOnPaper : t.present }}</label><input id="present" v-model.number="typed" class="input" type="number" :min="assembly.signed_in" :max="entitled(assembly.counts)"></div>
          <label v-if="clock > Date.parse(assembly.held_at) + LATE_MS" class="tick"><input v-model="isEnteredLater" type="checkbox"><span>{{ t.enteredLater(formatDateTime(assembly.held_at)) }}<small class="soft">{{ t.enteredLaterHow }}</small></span></label>
          <button class="button main" :disabled="sending.busy || missing > 0">{{ t.open }}</button>
        </form>
      </section>
      <section v-else-if="isCounted && ['open', 'closed'].includes(assembly.state)" class="next">
        <p>{{ t.checkFirst }}</p>
        <button type="button" class="button main" :disabled="sending.busy" @click="publish">{{ t.publish }}</button>
      </section>
      <section v-else-if="assembly.state === 'published'" class="next">
        <p>{{ upheld ? t.correctFirst : t.publishedUntil(formatDateTime(assembly.certifiable_from!)) }}</p>
        <button v-if="!upheld" type="button" class="button main" :disabled="sending.busy || isOnDisplay" @click="run(() => move('certify'))">{{ t.certify }}</button>
        <details v-if="isOnDisplay">
          <summary>{{ t.inPerson }}</summary>
          <TakeObjection :id="assemblyId" to="assembly" @taken="reread" />
        </details>
      </section>
      <ErrorMessage :error="sending.error" />
      <section>
        <h3>{{ t.agenda }}</h3>
        <ol><Point v-for="each in assembly.agenda" :key="each.point_id" :assembly="assembly" :point="each" :upheld="upheld" @changed="refresh" /></ol>
      </section>
      <Minutes v-if="record && hasMet" :assembly-id="assemblyId" :versions="record.minutes" :refresh="reread" />
      <section v-if="assembly.objections.length">
        <h3>{{ t.objections }}</h3>
        <div v-for="each in assembly.objections" :key="each.objection_id" class="objection">
          <p>{{ each.text }}</p>
          <p v-if="each.answer" class="soft">{{ each.upheld ? t.upheld : t.dismissed }} · {{ each.answer }}</p>
          <ActionForm v-else-if="open === each.objection_id" :view="{ ...ids, objection_id: each.objection_id, actions: [{ step: ANSWER, needs: ['upheld'] }] }" :step="ANSWER" @done="refresh" @cancel="open = ''" />
          <button v-else type="button" class="button" @click="open = each.objection_id">{{ ofForms.steps[ANSWER] }}</button>
        </div>
      </section>
      <CorrectEntitled v-if="record && assembly.state === 'convened' && hasRole('committee')" :assembly="assembly" :members="record.members" @changed="refresh" />
      <template v-for="step in others" :key="step">
        <ActionForm v-if="open === step" :view="{ ...ids, given: { venue: assembly.venue } }" :step="step" @done="refresh" @cancel="open = ''" />
        <button v-else type="button" class="button" @click="open = step">{{ ofForms.steps[step] }}</button>
      </template>
    </div>
  </article>
</template>

<style scoped>
.decision > .whole {
  max-width: 44rem;
  grid-column: 1 / -1;
}
.quorum {
  position: sticky;
  top: 0;
  padding: var(--gap-2) 0;
  background: var(--paper);
  font-size: var(--size-l);
}
.objection {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
</style>
