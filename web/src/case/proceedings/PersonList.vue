<script setup lang="ts">
import { useAction } from '../../api/action'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import AbsenceMark from '../absence/AbsenceMark.vue'
import type { CasePersons } from './persons'
import { t } from './words'

/** A button that reveals the persons of a case. */
defineProps<{ persons: CasePersons; label: string }>()
const revealing = useAction()
</script>

<template>
  <div v-if="!persons.items" class="wrap unprinted">
    <button type="button" class="button" :disabled="revealing.busy" @click="revealing.run(persons.load)">
      {{ label }}
    </button>
    <small class="soft">{{ t.revealIsLogged }}</small>
    <ErrorMessage :error="revealing.error" />
  </div>
  <p v-else-if="!persons.items.length" class="soft">{{ t.noPersons }}</p>
  <div v-else>
    <p v-for="person in persons.items" :key="person.person_id">
      <strong>{{ person.name }}</strong>
      <AbsenceMark :person-id="person.person_id" />
      {{ [person.id_number, person.address, person.phone].filter(Boolean).join(' · ') }}
    </p>
  </div>
</template>
