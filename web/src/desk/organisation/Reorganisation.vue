<script setup lang="ts">
import { computed, watch } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { nameOfCode, readNames } from '../../district/names'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import { localized } from '../../words/words'
import Effects from './Effects.vue'
import Handover from './Handover.vue'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** One reorganisation: where it stands, the next step, and what it does. */
const { id } = defineProps<{ id: string }>()
const emit = defineEmits<{ edit: []; drafted: [id: string] }>()
const COURSE = ['draft', 'consulted', 'approved', 'elected', 'in_force', 'settled']
const ASKED_AGAIN_MS = 5000
const ids = { reorganisation_id: id }
const reading = read(() => url('/reorganisations/{reorganisation_id}/file', ids))
const file = reading.answer
const shown = computed(() => file.value!.public)
const can = (step: string): boolean => file.value!.steps.includes(step)
const nameOf = (code: string): string => {
  const { units = [], places = [] } = shown.value.effects ?? {}
  return localized([...units, ...places].find(each => each.code === code)?.name) || nameOfCode(code)
}
const { openStep, sendStep } = useStepDialog()

const consult = () =>
  openStep({
    title: t.steps.consult!,
    path: url('/reorganisations/{reorganisation_id}/consultation', ids),
    fields: [
      { name: 'until', label: t.until, kind: 'date', value: [localDay(30), shown.value.effective_on].sort()[0] },
    ],
    version: file.value!.version,
  })
const approve = () =>
  openStep({
    title: t.steps.approve!,
    path: url('/reorganisations/{reorganisation_id}/approval', ids),
    fields: [
      { name: 'document', label: t.document },
      { name: 'opinions', label: t.opinions, kind: 'text' },
    ],
    version: file.value!.version,
  })
const withdraw = () =>
  openStep({
    title: t.steps.withdraw!,
    path: url('/reorganisations/{reorganisation_id}/withdrawal', ids),
    fields: [{ name: 'reason', label: t.publicReason }],
  })
const undo = () =>
  openStep({
    title: t.steps.undo!,
    path: '/reorganisations',
    fields: [
      { name: 'title', label: t.planTitle, value: t.undoing(shown.value.title) },
      { name: 'effective_on', label: t.effectiveOn, kind: 'date' },
    ],
    body: answers => ({ ...answers, undoes: id }),
    onDone: receipt => emit('drafted', receipt.reorganisation_id),
  })

// Nobody presses anything when its day comes.
watch(file, (found, before, onCleanup) => {
  if (before && found?.public.in_force_on !== before.public.in_force_on) void readNames(true)
  const timer = found?.public.state === 'elected' ? setTimeout(reading.refresh, ASKED_AGAIN_MS) : undefined
  onCleanup(() => clearTimeout(timer))
})
</script>

<template>
  <Listing :reading="reading" :empty="false" nothing="">
    <article v-if="file" class="stack">
      <header>
        <h2>{{ shown.title }}</h2>
        <p class="soft">{{ [t.effective(formatFullDate(shown.in_force_on ?? shown.effective_on)), shown.document].filter(Boolean).join(' · ') }}</p>
      </header>
      <section class="card">
        <p v-if="shown.reason" class="notice">{{ t.states.withdrawn }} · {{ shown.reason }}</p>
        <ol v-else class="course" :aria-label="t.course">
          <li v-for="(each, index) in COURSE" :key="each" :class="{ reached: index <= COURSE.indexOf(shown.state) }" :aria-current="each === shown.state ? 'step' : undefined">{{ t.states[each] }}</li>
        </ol>
        <p v-if="file.obstacle" class="notice bad" role="alert">{{ t.obstacle }}{{ nameOf(file.obstacle.item) }} {{ localized(file.obstacle.why) }}</p>
        <div class="wrap apart">
          <p>{{ t.next[shown.state] }} <template v-if="shown.state === 'consulted'">{{ t.commentsUntil(formatFullDate(shown.consulted_until!)) }}</template></p>
          <div class="wrap unprinted">
            <button v-if="can('withdraw')" type="button" class="button plain" @click="withdraw">{{ t.steps.withdraw }}</button>
            <button v-if="can('edit')" type="button" class="button" @click="emit('edit')">{{ t.steps.edit }}</button>
            <button v-if="shown.in_force_on && hasRole('dispatcher')" type="button" class="button plain" @click="undo">{{ t.steps.undo }}</button>
            <button v-if="can('consult')" type="button" class="button main" @click="consult">{{ t.steps.consult }}</button>
            <button v-if="can('approve')" type="button" class="button main" @click="approve">{{ t.steps.approve }}</button>
            <button v-if="can('settle')" type="button" class="button main" @click="sendStep(url('/reorganisations/{reorganisation_id}/settlement', ids), {})">{{ t.steps.settle }}</button>
          </div>
        </div>
        <p v-if="shown.opinions" class="soft">{{ shown.opinions }}</p>
      </section>
      <Effects v-if="shown.effects" :key="file.version" :file="file" :effects="shown.effects" :name-of="nameOf">
        <Handover :file="file" :name-of="nameOf" />
      </Effects>
    </article>
  </Listing>
</template>

<style scoped>
.course {
  display: grid;
  gap: 4px;
  grid-template-columns: repeat(6, minmax(0, 1fr));
}
.course li {
  padding-top: var(--gap-2);
  border-top: 4px solid var(--line);
  color: var(--ink-soft);
}
.course .reached {
  border-color: var(--river);
  color: var(--ink);
}
.course [aria-current] {
  color: var(--river);
  font-weight: 700;
}
</style>
