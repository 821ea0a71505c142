<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { refreshAll } from '../../../api/query'
import type { RegisterEntry, RepresentativeRegister } from '../../../api/types'
import DepartureTag from '../../../decisions/departures/DepartureTag.vue'
import { t as departureWords } from '../../../decisions/departures/words'
import PersonField from '../../../care/naming/PersonField.vue'
import { t } from '../../../decisions/assembly/words'
import RegisterLink from '../../../district/RegisterLink.vue'
import { formatDate } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Listing from '../../../ui/Listing.vue'
import './assembly.css'
import { countMembers, readRegister } from './entitled'
import { useNames } from './names'
import WaitingRemovals from './WaitingRemovals.vue'

// Edits the register of representatives (居民代表名册).

const registerQuery = readRegister()
const register = registerQuery.data
const counts = computed(() => countMembers(register.value?.members ?? []))
const addsCommitteeMember = ref(false)
const showsFormer = ref(false)
const formerMembers = computed(() => (showsFormer.value ? [...(register.value?.former ?? [])].reverse() : []))
const names = useNames(() =>
  [...(register.value?.members ?? []), ...formerMembers.value].map(member => member.person_id),
)
const seatLabel = ({ seat, on_committee }: RegisterEntry): string => (on_committee ? t.bothSeats : t.seats[seat])
const sending = useAction()

/** Show the changed register, and refresh the rest of the page, where forms show its totals. */
function updateRegister(changed: RepresentativeRegister) {
  registerQuery.set(changed)
  refreshAll()
}
const addMember = async (person_id: string) =>
  updateRegister(
    await api.post('/representatives', { person_id, seat: addsCommitteeMember.value ? 'committee' : 'representative' }),
  )
function removeMember(person_id: string) {
  if (!confirm(t.reallyRemove(names.name(person_id)))) return
  void sending.run(async () => updateRegister(await api.post('/representatives/removals', { person_id })))
}
</script>

<template>
  <Listing v-if="!register" :query="registerQuery" :empty="false" empty-text="" />
  <section v-else class="stack" :aria-label="t.register">
    <p role="status">{{ counts ? t.inRegister(counts.reps!, counts.m! - counts.reps!) : t.emptyRegister }}</p>
    <p v-if="register.departures" class="caution" role="note">{{ departureWords.representatives }}</p>
    <label class="tick">
      <input v-model="addsCommitteeMember" type="checkbox" />
      {{ t.addOfficer }}
    </label>
    <PersonField :label="t.addByName" :pick="({ account }) => addMember(account)" />
    <ErrorMessage :error="sending.error || names.error()" />
    <WaitingRemovals />
    <ol class="attendees">
      <li v-for="member in register.members" :key="member.person_id">
        <span>
          <RegisterLink :person="member.person_id">
            <strong>{{ names.name(member.person_id) }}</strong>
          </RegisterLink>
          <DepartureTag :departure="register.departures?.[member.person_id]" />
          <small class="soft">{{ seatLabel(member) }} · {{ names.home(member.person_id) }}</small>
        </span>
        <small v-if="member.leaving_by" class="soft">{{ t.removalWaits }}</small>
        <button
          v-else
          type="button"
          class="button plain"
          :aria-label="t.removeNamed(names.name(member.person_id))"
          :disabled="sending.busy"
          @click="removeMember(member.person_id)"
        >
          {{ t.remove }}
        </button>
      </li>
    </ol>
    <details v-if="register.former.length" @toggle="showsFormer = true">
      <summary>{{ t.former }}</summary>
      <p v-for="(member, index) in formerMembers" :key="index">
        {{
          t.served(
            names.name(member.person_id),
            seatLabel(member),
            formatDate(member.added_at),
            formatDate(member.removed_at!),
          )
        }}
      </p>
    </details>
  </section>
</template>
