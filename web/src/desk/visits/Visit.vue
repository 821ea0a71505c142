<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useAction } from '../../api/action'
import { refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import type { PersonRevealed, RecordSatisfied } from '../../api/types'
import { now } from '../../time/clock'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import CaseWork from '../queue/CaseWork.vue'
import { t } from './words'

const DeskSteps = defineAsyncComponent(() => import('../../case/steps/DeskSteps.vue'))
const Actions = defineAsyncComponent(() => import('../../steps/Actions.vue'))

/** One return visit: any check that comes first, the number to call, then what the reporter says. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [notice: string] }>()

const work = ref<InstanceType<typeof CaseWork>>()
const view = computed(() => work.value?.view)
const person = ref<PersonRevealed | null>(null)
const channel = ref<RecordSatisfied['channel']>('phone')
const step = ref('')
const sending = useAction()

const steps = computed(() => new Set(view.value?.actions?.map(each => each.step)))

const reveal = () =>
  sending.run(async () => {
    person.value ??= await api.post(url('/cases/{case_id}/contact', { case_id: props.id }))
  })

const record = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>, notice: string) =>
  sending.run(async () => {
    await api.post<T>(path, body, { version: view.value!.version })
    emit('done', notice)
  })

/** A solved matter is seldom rated so low, and staff cannot change a rating. */
const DOUBTED_UP_TO = 2
const satisfied = (score: number) =>
  (score > DOUBTED_UP_TO || confirm(t.lowScoreSure(t.scores[score - 1]!))) &&
  record(
    url('/cases/{case_id}/visits/satisfied', { case_id: props.id }),
    { resolved: true, score, channel: channel.value },
    t.closed(t.scores[score - 1]!),
  )
/** The second half of a double click would close the next case. */
const isSecondClick = (event: MouseEvent): boolean => event.detail > 1
const nobody = () =>
  record(
    url('/cases/{case_id}/visits/attempts', { case_id: props.id }),
    { channel: channel.value, at: new Date(now()).toISOString() },
    t.noted((view.value!.attempts ?? 0) + 1),
  )

/** A key records what was heard, so it does nothing before the number to call was shown. */
function press(key: string) {
  if (!person.value || !view.value) return
  if (key === 'n') step.value = 'record_dissatisfied'
  else if (key === '0') void nobody()
  else void satisfied(Number(key))
}
defineExpose({ reveal, press })
</script>

<template>
  <CaseWork :id="id" ref="work">
    <template #now="{ view: shown }">
      <div v-if="person" class="person">
        <p>{{ t.calling(person.name ?? '') }}</p>
        <a v-if="person.phone" :href="`tel:${person.phone}`">{{ person.phone }}</a>
        <p v-else>{{ t.noPhone }}</p>
      </div>
      <div v-else-if="steps.has('record_attempt')">
        <button type="button" class="button main" :disabled="sending.busy" @click="reveal">{{ t.call }} <KeyCap of="t" /></button>
        <p class="soft how">{{ t.callHow }}</p>
      </div>
      <ErrorMessage :error="sending.error" />
      <template v-if="steps.has('record_satisfied') && !step">
        <fieldset class="ways">
          <legend class="soft">{{ t.channel }}</legend>
          <label v-for="(name, key) in t.channels" :key="key"><input v-model="channel" class="unseen" type="radio" name="channel" :value="key"><span class="button">{{ name }}</span></label>
        </fieldset>
        <section class="heard">
          <h3>{{ t.solved }}</h3>
          <button v-for="score in [5, 4, 3, 2, 1]" :key="score" type="button" class="button" :disabled="sending.busy" @click="isSecondClick($event) || satisfied(score)">{{ t.scores[score - 1] }} <KeyCap :of="String(score)" /></button>
        </section>
        <div class="heard">
          <button type="button" class="button" :disabled="sending.busy" @click="step = 'record_dissatisfied'">{{ t.notSolved }} <KeyCap of="n" /></button>
          <button type="button" class="button" :disabled="sending.busy" @click="nobody">{{ t.nobody }} <KeyCap of="0" /></button>
          <button v-if="steps.has('record_unreachable')" type="button" class="button" :disabled="sending.busy" @click="record(url('/cases/{case_id}/visits/unreachable', { case_id: props.id }), {}, t.unreachable)">{{ t.unreachable }}</button>
        </div>
      </template>
      <DeskSteps v-if="shown.state !== 'checked'" v-model="step" :view="shown" :order="undefined" @done="refreshAll" />
      <Actions v-else-if="step" v-model="step" :view="shown" @done="emit('done', t.reopened)" />
    </template>
  </CaseWork>
</template>

<style scoped>
.person {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
.person a {
  color: var(--river-deep);
  font-size: 1.75rem;
  font-weight: 650;
  font-variant-numeric: tabular-nums;
  text-decoration: none;
}
.main {
  width: 100%;
}
.how {
  margin-top: var(--gap-1);
  text-align: center;
}
.ways {
  display: flex;
  gap: var(--gap-2);
}
.heard {
  display: grid;
  gap: var(--gap-2);
}
.heard .button {
  justify-content: space-between;
}
</style>
