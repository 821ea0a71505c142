<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { refreshAll } from '../../../api/answers'
import { api } from '../../../api/client'
import type { RegisterEntry, RepresentativeRegister } from '../../../api/types'
import { formatDate } from '../../../time/format'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import Listing from '../../../ui/Listing.vue'
import './assembly.css'
import { t } from '../../../decisions/assembly/words'
import PersonField from '../../naming/PersonField.vue'
import { countsOf, readRegister } from './entitled'
import { useNames } from './names'

/** 居民代表名册: the members of the representative assembly, kept by name. */
const found = readRegister()
const register = found.answer
const counts = computed(() => countsOf(register.value?.members ?? []))
const isOfficer = ref(false)
const showsFormer = ref(false)
const former = computed(() => (showsFormer.value ? [...(register.value?.former ?? [])].reverse() : []))
const names = useNames(() => [...(register.value?.members ?? []), ...former.value].map(each => each.person_id))
const seatOf = ({ seat, on_committee: isBoth }: RegisterEntry): string => (isBoth ? t.bothSeats : t.seats[seat])
const sending = useAction()

/** Forms beside the register show its numbers. */
function show(changed: RepresentativeRegister) {
  found.set(changed)
  refreshAll()
}
const add = async (person_id: string) =>
  show(await api.post('/representatives', { person_id, seat: isOfficer.value ? 'committee' : 'representative' }))
const remove = (person_id: string) =>
  confirm(t.reallyRemove(names.name(person_id))) &&
  sending.run(async () => show(await api.post('/representatives/removals', { person_id })))
</script>

<template>
  <Listing v-if="!register" :reading="found" :empty="false" nothing="" />
  <section v-else class="stack" :aria-label="t.register">
    <p role="status">{{ counts ? t.inRegister(counts.reps!, counts.m! - counts.reps!) : t.emptyRegister }}</p>
    <label class="tick"><input v-model="isOfficer" type="checkbox"> {{ t.addOfficer }}</label>
    <PersonField :label="t.addByName" :pick="({ account }) => add(account)" />
    <ErrorMessage :error="sending.error || names.fault()" />
    <ol class="attendees">
      <li v-for="each in register.members" :key="each.person_id">
        <span><strong>{{ names.name(each.person_id) }}</strong><small class="soft">{{ seatOf(each) }} · {{ names.home(each.person_id) }}</small></span>
        <button type="button" class="button plain" :aria-label="t.removeNamed(names.name(each.person_id))" :disabled="sending.busy" @click="remove(each.person_id)">{{ t.remove }}</button>
      </li>
    </ol>
    <details v-if="register.former.length" @toggle="showsFormer = true">
      <summary>{{ t.former }}</summary>
      <p v-for="(each, at) in former" :key="at">{{ t.served(names.name(each.person_id), seatOf(each), formatDate(each.added_at), formatDate(each.removed_at!)) }}</p>
    </details>
  </section>
</template>
