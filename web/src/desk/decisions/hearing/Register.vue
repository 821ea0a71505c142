<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useAction } from '../../../api/action'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView, RegisterForHearing } from '../../../api/types'
import { t as ofPhones } from '../../../decisions/topics/words'
import { useNow } from '../../../time/clock'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import PersonField from '../../naming/PersonField.vue'
import type { Resident } from '../../naming/residents'
import type { Participant } from './participants'
import { t } from './words'

/** 报名 in person: a resident is found by name, and anybody else is entered under the name that was typed. */
const props = defineProps<{ hearing: HearingView; people: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()

interface Choice {
  label: string
  who: Pick<RegisterForHearing, 'person_id' | 'name'>
}
const id = useId()
const chosen = ref<Choice>()
const capacity = ref<RegisterForHearing['capacity']>('interested')
const side = ref<RegisterForHearing['side']>()
const sending = useAction()
const clock = useNow()
const isOpen = computed(
  () => props.hearing.state === 'registration' && clock.value < Date.parse(props.hearing.registration_until!),
)

const pick = ({ account, name, home, bornIn }: Resident) =>
  (chosen.value = { label: t.found(name, home, bornIn), who: { person_id: account } })
const outsider = {
  label: (name: string) => t.outsider(name),
  pick: (name: string) => (chosen.value = { label: t.outsider(name), who: { name } }),
}
const register = () =>
  sending.run(
    async () => {
      const body = { ...chosen.value!.who, capacity: capacity.value, side: side.value! }
      await api.post(url('/hearings/{hearing_id}/registrations', props.hearing), body)
      ;[chosen.value, side.value] = [undefined, undefined]
      emit('changed')
    },
    error => error instanceof Problem && error.code === 'registered_before' && (sending.error = t.registeredBefore),
  )
const withdraw = ({ registration_id, name }: Participant) =>
  confirm(t.reallyWithdraw(name)) &&
  sending.run(async () => {
    const ids = { hearing_id: props.hearing.hearing_id, registration_id }
    await api.post(url('/hearings/{hearing_id}/registrations/{registration_id}/withdrawal', ids), {})
    emit('changed')
  })
</script>

<template>
  <section class="participants" :aria-label="t.registration">
    <h3>{{ t.registered(hearing.registered, hearing.seats) }}</h3>
    <PersonField v-if="isOpen" :label="t.whoRegisters" :pick="pick" :outsider="outsider" />
    <form v-if="isOpen && chosen" class="card" @submit.prevent="register">
      <p role="status"><strong>{{ chosen.label }}</strong></p>
      <label class="field"><span class="label">{{ t.capacity }}</span>
        <select v-model="capacity" class="input"><option v-for="(name, code) in ofPhones.capacities" :key="code" :value="code">{{ name }}</option></select>
      </label>
      <fieldset class="field">
        <legend>{{ t.side }}</legend>
        <div class="wrap"><label v-for="(name, code) in t.sides" :key="code" class="tick"><input v-model="side" type="radio" :name="`${id}side`" :value="code" required>{{ name }}</label></div>
      </fieldset>
      <div><button class="button main" :disabled="sending.busy">{{ t.register }}</button></div>
    </form>
    <ErrorMessage :error="sending.error" />
    <ul>
      <li v-for="each in people" :key="each.registration_id">
        <span>{{ each.name }} <span class="soft">{{ ofPhones.capacities[each.capacity] }} · {{ t.sides[each.side] }}</span></span>
        <span v-if="hearing.panel">{{ each.seat ? t.seat(each.seat) : t.notDrawn }}</span>
        <button v-if="isOpen" type="button" class="button plain" :disabled="sending.busy" :aria-label="`${each.name} ${t.withdraw}`" @click="withdraw(each)">{{ t.withdraw }}</button>
      </li>
    </ul>
  </section>
</template>
