<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { uuid } from '../../outbox/ids'
import { may } from '../../shell/session'
import Listing from '../../ui/Listing.vue'
import { moment } from '../../words/time'
import '../decisions/decisions.css'
import ActionForm from '../forms/ActionForm.vue'
import { t as ofForms } from '../forms/words'
import Point from './Point.vue'
import { entitled, quorum } from './quorum'
import { t } from './words'

/** One assembly, from its notice to the work that it has led to. */
const props = defineProps<{ assemblyId: string }>()
const emit = defineEmits<{ changed: [] }>()

const ANSWER = 'assembly.answer_objection'
const ids = { assembly_id: props.assemblyId }
const found = read(() => url('/assemblies/{assembly_id}', ids))
const assembly = found.answer
const sending = attempt()
const present = ref<number | ''>('')
/** The step, or the objection, whose form is open. */
const open = ref('')

const least = computed(() => quorum(assembly.value!.rule, assembly.value!.counts))
const missing = computed(() => least.value - Number(present.value))
/** An objection that was upheld and has not led to a correction yet. */
const upheld = computed(() => {
  const corrected = assembly.value?.agenda.flatMap(({ earlier = [] }) => earlier.map(each => each.objection_id))
  return assembly.value?.objections.find(each => each.upheld && !corrected?.includes(each.objection_id))?.objection_id
})
const isCounted = computed(() => assembly.value?.agenda.every(({ passed }) => passed !== null))
const others = computed(() => {
  const steps: Record<string, string[]> = {
    convened: ['assembly.adjourn', 'assembly.cancel'],
    adjourned: ['assembly.reconvene', 'assembly.cancel'],
    published: upheld.value ? ['assembly.cancel'] : [],
  }
  return may('committee') ? (steps[assembly.value!.state] ?? []) : []
})

async function refresh() {
  open.value = ''
  await found.refresh()
  emit('changed')
}

const move = (step: 'open' | 'close' | 'publish' | 'certify') =>
  api.post(url('/assemblies/{assembly_id}/steps', ids), { key: uuid(), body: { step } })
/** The page is read again after a failure too: of two requests, the first may have been carried out. */
const run = (action: () => Promise<unknown>) => sending.run(() => action().finally(refresh))

const begin = () =>
  run(async () => {
    const body = { present: Number(present.value) }
    await api.post(url('/assemblies/{assembly_id}/attendance', ids), { key: uuid(), body })
    await move('open')
  })
const publish = () =>
  run(async () => {
    if (assembly.value!.state === 'open') await move('close')
    await move('publish')
  })
</script>

<template>
  <Listing v-if="!assembly" :reading="found" :empty="false" nothing="" />
  <article v-else class="decision">
    <header>
      <p class="soft">{{ t.kind }} · {{ t.states[assembly.state] }}</p>
      <h2>{{ assembly.title }}</h2>
      <p>{{ moment(assembly.held_at) }} · {{ assembly.venue }}</p>
      <p>{{ assembly.present === null || assembly.state === 'convened' ? t.entitled(entitled(assembly.counts), least) : t.attended(assembly.present, entitled(assembly.counts)) }}</p>
      <p v-if="assembly.reason">{{ assembly.reason }}</p>
      <p><a :href="`/public/assemblies/${assemblyId}`" target="_blank">{{ t.publicPage }}</a></p>
    </header>
    <div class="now whole">
      <form v-if="assembly.state === 'convened'" class="next" @submit.prevent="begin">
        <div class="field"><label for="present">{{ t.present }}</label><input id="present" v-model.number="present" class="input" type="number" min="0" :max="entitled(assembly.counts)" required></div>
        <p v-if="present !== ''" role="status">{{ missing > 0 ? t.missing(missing) : t.enough }}</p>
        <button class="button main" :disabled="sending.busy || missing > 0">{{ t.open }}</button>
      </form>
      <section v-else-if="isCounted && ['open', 'closed'].includes(assembly.state)" class="next">
        <p>{{ t.checkFirst }}</p>
        <button type="button" class="button main" :disabled="sending.busy" @click="publish">{{ t.publish }}</button>
      </section>
      <section v-else-if="assembly.state === 'published'" class="next">
        <p>{{ upheld ? t.correctFirst : t.publishedUntil(moment(assembly.certifiable_from!)) }}</p>
        <button v-if="!upheld" type="button" class="button main" :disabled="sending.busy" @click="run(() => move('certify'))">{{ t.certify }}</button>
      </section>
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <section>
        <h3>{{ t.agenda }}</h3>
        <ol><Point v-for="each in assembly.agenda" :key="each.point_id" :assembly="assembly" :point="each" :upheld="upheld" @changed="refresh" /></ol>
      </section>
      <section v-if="assembly.objections.length">
        <h3>{{ t.objections }}</h3>
        <div v-for="each in assembly.objections" :key="each.objection_id" class="objection">
          <p>{{ each.text }}</p>
          <p v-if="each.answer" class="soft">{{ each.upheld ? t.upheld : t.dismissed }} · {{ each.answer }}</p>
          <ActionForm v-else-if="open === each.objection_id" :view="{ ...ids, objection_id: each.objection_id, actions: [{ step: ANSWER, needs: ['upheld'] }] }" :step="ANSWER" @done="refresh" @cancel="open = ''" />
          <button v-else type="button" class="button" @click="open = each.objection_id">{{ ofForms.steps[ANSWER] }}</button>
        </div>
      </section>
      <section v-if="assembly.work.length">
        <h3>{{ t.work }}</h3>
        <ul><li v-for="each in assembly.work" :key="each.case_id"><a :href="`/cases/${each.case_id}`">{{ each.text }}</a></li></ul>
      </section>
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
