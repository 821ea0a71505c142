<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { OfferTaskLimits } from '../../api/lengths'
import { url, type Body, type Target } from '../../api/routes'
import type { HelpView, TeamView } from '../../api/types'
import { nameOfDweller } from '../../care/dwellers'
import End from '../../care/round/End.vue'
import { t } from '../../care/words'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { localized } from '../../words/words'

/** A request or a task with its next step. Staff sign up the `person` who has asked them to. */
const { shown, person } = defineProps<{ shown: HelpView; teams: TeamView[]; person: string | null }>()
const emit = defineEmits<{ changed: [] }>()
const isCarer = hasRole('grid_worker') || hasRole('clerk')
const offer = ref({ team_id: '', task: '' })
const hours = ref<Record<string, number | ''>>({})
const isIn = computed(() => (isCarer ? shown.volunteers.some(each => each.person_id === person) : shown.joined))
const unaccepted = computed(() =>
  shown.volunteers
    .filter(each => shown.unaccepted?.includes(each.person_id))
    .map(nameOfDweller)
    .join(' / '),
)
const sending = useAction()
const step = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) =>
  sending.run(() => api.post<T>(path, body).then(() => emit('changed')))
const given = computed(() =>
  Object.entries(hours.value).flatMap(([person_id, each]) =>
    each === '' ? [] : [{ person_id, minutes: Math.round(60 * each) }],
  ),
)
</script>

<template>
  <li class="card">
    <div>
      <p class="label">{{ shown.about }}</p>
      <p class="soft">{{ [t.taskStates[shown.state], formatFullDate(shown.on), localized(shown.address)].filter(Boolean).join(' · ') }}</p>
      <p v-if="shown.joined && !shown.address" role="status">{{ t.addressLater }}</p>
      <p v-if="unaccepted && shown.state === 'offered'" class="soft">{{ t.unaccepted(unaccepted) }}</p>
    </div>
    <form v-if="isCarer && shown.state === 'open'" class="stack" @submit.prevent="step(url('/volunteers/tasks/{commitment_id}/offer', shown), offer)">
      <label class="field">{{ t.team }}<select v-model="offer.team_id" class="input" required><option v-for="each in teams" :key="each.team_id" :value="each.team_id">{{ each.name }}</option></select></label>
      <label class="field">{{ t.task }}<input v-model="offer.task" class="input" v-bind="OfferTaskLimits.task" required></label>
      <button class="button main">{{ t.offer }}</button>
    </form>
    <button v-if="shown.state === 'offered' && (isCarer ? person : !shown.own)" type="button" class="button" :class="{ main: !isIn }" @click="step(url('/volunteers/tasks/{commitment_id}/volunteers', shown), { joins: !isIn, person_id: person })">{{ isIn ? t.withdraw : t.signUp }}</button>
    <details v-if="shown.volunteers.length && shown.state !== 'ended'" class="fold" :open="shown.state === 'offered'">
      <summary>{{ t.record }}</summary>
      <form class="stack" @submit.prevent="step(url('/volunteers/tasks/{commitment_id}/hours', shown), { given })">
        <label v-for="each in shown.volunteers" :key="each.person_id" class="field">{{ t.hoursOf(t.person(each.name, each.age)) }}<input v-model="hours[each.person_id]" class="input" type="number" min="0" max="12" step="0.25"></label>
        <button class="button" :disabled="!given.length">{{ t.save }}</button>
      </form>
    </details>
    <ErrorMessage :error="sending.error" />
    <End v-if="isCarer && ['open', 'offered'].includes(shown.state)" :id="shown.commitment_id" :title="shown.about" />
  </li>
</template>
