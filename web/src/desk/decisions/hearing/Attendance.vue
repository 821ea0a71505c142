<script setup lang="ts">
import type { HearingView } from '../../../api/types'
import CheckIn from './CheckIn.vue'
import './hearing.css'
import type { Participants } from './participants'
import Register from './Register.vue'
import Signatures from './Signatures.vue'

/** What the committee and the window do for those who take part: registration, then check-in, then signatures. */
defineProps<{ hearing: HearingView; people: Participants }>()
const emit = defineEmits<{ changed: [] }>()
</script>

<template>
  <Register v-if="['registration', 'seats_locked'].includes(hearing.state)" :hearing="hearing" :people="people.all" @changed="emit('changed')" />
  <CheckIn v-else-if="['check_in', 'open'].includes(hearing.state)" :hearing="hearing" :panel="people.panel" @changed="emit('changed')" />
  <Signatures v-else-if="hearing.state === 'closed' && people.minutes" :hearing="hearing" :panel="people.panel" :minutes="people.minutes" @changed="emit('changed')" />
</template>
