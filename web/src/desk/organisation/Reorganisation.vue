<script setup lang="ts">
import { computed, watch } from 'vue'
import { useQuery } from '../../api/query'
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

/** Shows a reorganisation's stage, next actions and effects. */
const { id } = defineProps<{ id: string }>()
const emit = defineEmits<{ edit: []; drafted: [id: string] }>()
const STAGES = ['draft', 'consulted', 'approved', 'elected', 'in_force', 'settled']
const REFRESH_MS = 5000
const pathParams = { reorganisation_id: id }
const fileQuery = useQuery(() => url('/reorganisations/{reorganisation_id}/file', pathParams))
const file = fileQuery.data
const reorganisation = computed(() => file.value!.public)
const allowsStep = (step: string): boolean => file.value!.steps.includes(step)
const placeName = (code: string): string => {
  const { units = [], places = [] } = reorganisation.value.effects ?? {}
  return localized([...units, ...places].find(each => each.code === code)?.name) || nameOfCode(code)
}
const { openStep, sendStep } = useStepDialog()

const CONSULTATION_DAYS = 30
const earliestDay = (...days: string[]) => days.sort()[0]
const consult = () =>
  openStep({
    title: t.steps.consult!,
    path: url('/reorganisations/{reorganisation_id}/consultation', pathParams),
    fields: [
      {
        name: 'until',
        label: t.until,
        kind: 'date',
        value: earliestDay(localDay(CONSULTATION_DAYS), reorganisation.value.effective_on),
      },
    ],
    version: file.value!.version,
  })
const approve = () =>
  openStep({
    title: t.steps.approve!,
    path: url('/reorganisations/{reorganisation_id}/approval', pathParams),
    fields: [
      { name: 'document', label: t.document },
      { name: 'opinions', label: t.opinions, kind: 'text' },
    ],
    version: file.value!.version,
  })
const withdraw = () =>
  openStep({
    title: t.steps.withdraw!,
    path: url('/reorganisations/{reorganisation_id}/withdrawal', pathParams),
    fields: [{ name: 'reason', label: t.publicReason }],
  })
const undo = () =>
  openStep({
    title: t.steps.undo!,
    path: '/reorganisations',
    fields: [
      { name: 'title', label: t.planTitle, value: t.undoing(reorganisation.value.title) },
      { name: 'effective_on', label: t.effectiveOn, kind: 'date' },
    ],
    body: answers => ({ ...answers, undoes: id }),
    onDone: receipt => emit('drafted', receipt.reorganisation_id),
  })

// The server puts the reorganisation into force on its effective date, so poll for that.
watch(file, (current, before, onCleanup) => {
  if (before && current?.public.in_force_on !== before.public.in_force_on) void readNames(/* force */ true)
  const timer = current?.public.state === 'elected' ? setTimeout(fileQuery.refresh, REFRESH_MS) : undefined
  onCleanup(() => clearTimeout(timer))
})
</script>

<template>
  <Listing :query="fileQuery" :empty="false" empty-text="">
    <article v-if="file" class="stack">
      <header>
        <h2>{{ reorganisation.title }}</h2>
        <p class="soft">
          {{
            [
              t.effective(formatFullDate(reorganisation.in_force_on ?? reorganisation.effective_on)),
              reorganisation.document,
            ]
              .filter(Boolean)
              .join(' · ')
          }}
        </p>
      </header>
      <section class="card">
        <p v-if="reorganisation.reason" class="notice">{{ t.states.withdrawn }} · {{ reorganisation.reason }}</p>
        <ol v-else class="course" :aria-label="t.course">
          <li
            v-for="(stage, index) in STAGES"
            :key="stage"
            :class="{ reached: index <= STAGES.indexOf(reorganisation.state) }"
            :aria-current="stage === reorganisation.state ? 'step' : undefined"
          >
            {{ t.states[stage] }}
          </li>
        </ol>
        <p v-if="file.obstacle" class="notice bad" role="alert">
          {{ t.obstacle }}{{ placeName(file.obstacle.item) }} {{ localized(file.obstacle.why) }}
        </p>
        <div class="wrap apart">
          <p>
            {{ t.next[reorganisation.state] }}
            <template v-if="reorganisation.state === 'consulted'">
              {{ t.commentsUntil(formatFullDate(reorganisation.consulted_until!)) }}
            </template>
          </p>
          <div class="wrap unprinted">
            <button v-if="allowsStep('withdraw')" type="button" class="button plain" @click="withdraw">
              {{ t.steps.withdraw }}
            </button>
            <button v-if="allowsStep('edit')" type="button" class="button" @click="emit('edit')">
              {{ t.steps.edit }}
            </button>
            <button
              v-if="reorganisation.in_force_on && hasRole('dispatcher')"
              type="button"
              class="button plain"
              @click="undo"
            >
              {{ t.steps.undo }}
            </button>
            <button v-if="allowsStep('consult')" type="button" class="button main" @click="consult">
              {{ t.steps.consult }}
            </button>
            <button v-if="allowsStep('approve')" type="button" class="button main" @click="approve">
              {{ t.steps.approve }}
            </button>
            <button
              v-if="allowsStep('settle')"
              type="button"
              class="button main"
              @click="sendStep(url('/reorganisations/{reorganisation_id}/settlement', pathParams), {})"
            >
              {{ t.steps.settle }}
            </button>
          </div>
        </div>
        <p v-if="reorganisation.opinions" class="soft">{{ reorganisation.opinions }}</p>
      </section>
      <Effects
        v-if="reorganisation.effects"
        :key="file.version"
        :file="file"
        :effects="reorganisation.effects"
        :name-of="placeName"
      >
        <Handover :file="file" :name-of="placeName" />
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
