<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { attempt } from '../../api/attempt'
import { Problem } from '../../api/call'
import { api } from '../../api/client'
import { PersonSearchLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import { now } from '../../api/time'
import type { HearingView, PersonView, RegisterForHearing } from '../../api/types'
import { t as ofPhones } from '../../phone/topics/words'
import { take } from '../queue/step'
import { describe, type Participant } from './participants'
import { t } from './words'

/** 报名 in person: a resident is found by name, and anybody else is entered under the name that was typed. */
const props = defineProps<{ hearing: HearingView; people: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()

interface Choice {
  label: string
  who: Pick<RegisterForHearing, 'person_id' | 'name'>
}
const MOST_FOUND = 12
const id = useId()
const typed = ref('')
const choices = ref<Choice[]>([])
const hasMore = ref(false)
const who = ref<Choice['who']>()
const capacity = ref<RegisterForHearing['capacity']>('interested')
const side = ref<RegisterForHearing['side']>()
const sending = attempt()
const isOpen = computed(
  () => props.hearing.state === 'registration' && now() < Date.parse(props.hearing.registration_until!),
)

const choiceOf = async (one: PersonView): Promise<Choice> => ({
  label: await describe(one),
  who: { person_id: one.person_id },
})
const search = () =>
  sending.run(async () => {
    const name = typed.value.trim()
    const residents = (await api.post('/people/search', { body: { name } })).items.filter(each => each.household)
    const found = await Promise.all(residents.slice(0, MOST_FOUND).map(choiceOf))
    choices.value = [...found, { label: t.outsider(name), who: { name } }]
    hasMore.value = residents.length > MOST_FOUND
    who.value = found.length > 1 ? undefined : choices.value[0]!.who
  })
const register = () =>
  sending.run(
    async () => {
      const body = { ...who.value, capacity: capacity.value, side: side.value! }
      await take(url('/hearings/{hearing_id}/registrations', props.hearing), body)
      ;[typed.value, choices.value, side.value] = ['', [], undefined]
      emit('changed')
    },
    error => error instanceof Problem && error.code === 'registered_before' && (sending.fault = t.registeredBefore),
  )
const withdraw = ({ registration_id, name }: Participant) =>
  confirm(t.reallyWithdraw(name)) &&
  sending.run(async () => {
    const ids = { hearing_id: props.hearing.hearing_id, registration_id }
    await take(url('/hearings/{hearing_id}/registrations/{registration_id}/withdrawal', ids), {})
    emit('changed')
  })
</script>

<template>
  <section class="participants" :aria-label="t.registration">
    <h3>{{ t.registered(hearing.registered, hearing.seats) }}</h3>
    <form v-if="isOpen" class="field" @submit.prevent="search">
      <label :for="id">{{ t.whoRegisters }}</label>
      <div class="line">
        <input :id="id" v-model="typed" class="input" type="search" autocomplete="off" required v-bind="PersonSearchLimits.name" @input="choices = []">
        <button class="button" :disabled="sending.busy">{{ t.find }}</button>
      </div>
    </form>
    <form v-if="isOpen && choices.length" class="card" @submit.prevent="register">
      <fieldset class="field">
        <legend>{{ t.whichOne }}</legend>
        <label v-for="(each, at) in choices" :key="at" class="tick"><input v-model="who" type="radio" :name="`${id}who`" :value="each.who" required>{{ each.label }}</label>
        <p v-if="hasMore" class="soft">{{ t.moreOfName }}</p>
      </fieldset>
      <label class="field"><span class="label">{{ t.capacity }}</span>
        <select v-model="capacity" class="input"><option v-for="(name, code) in ofPhones.capacities" :key="code" :value="code">{{ name }}</option></select>
      </label>
      <fieldset class="field">
        <legend>{{ t.side }}</legend>
        <div class="wrap"><label v-for="(name, code) in t.sides" :key="code" class="tick"><input v-model="side" type="radio" :name="`${id}side`" :value="code" required>{{ name }}</label></div>
      </fieldset>
      <div><button class="button main" :disabled="sending.busy">{{ t.register }}</button></div>
    </form>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <ul>
      <li v-for="each in people" :key="each.registration_id">
        <span>{{ each.name }} <span class="soft">{{ ofPhones.capacities[each.capacity] }} · {{ t.sides[each.side] }}</span></span>
        <span v-if="hearing.panel">{{ each.seat ? t.seat(each.seat) : t.notDrawn }}</span>
        <button v-if="isOpen" type="button" class="button plain" :disabled="sending.busy" :aria-label="`${each.name} ${t.withdraw}`" @click="withdraw(each)">{{ t.withdraw }}</button>
      </li>
    </ul>
  </section>
</template>
