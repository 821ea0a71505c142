<script setup lang="ts">
import { computed } from 'vue'
import type { Dweller } from '../../api/types'
import { describeResident, useHouseholdMembers } from '../../care/residents'
import { t } from '../../care/round/words'
import { useDoor } from '../../care/updates/updates'
import ChoiceField from '../../forms/ChoiceField.vue'

/** Picks who spoke during a visit. There is no default, because the speaker gets to read the entry. */
const { household, savedSpeaker } = defineProps<{
  household: string
  /** Stays selectable even after moving out. */
  savedSpeaker?: Dweller | null | undefined
  confidential: boolean
}>()
const person = defineModel<string | null>({ required: true })
const { people, error } = useHouseholdMembers(() => household)
const door = useDoor(() => household).data
/** The offline ledger has masked names only. */
const fullName = ({ person_id, name }: Dweller) =>
  door.value?.items.find(each => each.person_id === person_id)?.name ?? name
const options = computed(() => {
  const residents = [...people.value]
  if (savedSpeaker && !residents.some(each => each.person_id === savedSpeaker.person_id)) residents.push(savedSpeaker)
  return residents.map(resident => ({
    value: resident.person_id,
    label: describeResident({ ...resident, name: fullName(resident) }),
  }))
})
</script>

<template>
  <ChoiceField
    v-if="options.length"
    v-model="person"
    :label="t.speaker"
    :options="[...options, { value: null, label: t.noSpeaker }]"
  >
    <p v-if="!confidential" class="soft">{{ person ? t.speakerReads : t.nobodyReads }}</p>
  </ChoiceField>
  <p v-else-if="error" class="soft" role="status">{{ t.speakerLater }}</p>
</template>
