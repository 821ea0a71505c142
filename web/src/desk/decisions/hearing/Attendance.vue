<script setup lang="ts">
import type { HearingView } from '../../../api/types'
import { isOpenTo } from '../../../decisions/actions'
import CheckIn from './CheckIn.vue'
import './hearing.css'
import type { Participants } from './participants'
import Registration from './Registration.vue'
import Signatures from './Signatures.vue'

/** Shows registration, check-in or signatures, depending on the hearing's state. */
defineProps<{ hearing: HearingView; people: Participants }>()
const emit = defineEmits<{ changed: [] }>()
</script>

<template>
  <Registration
    v-if="['registration', 'seats_locked', 'check_in'].includes(hearing.state) && !isOpenTo(hearing, 'check_in')"
    :hearing="hearing"
    :people="people.all"
    @changed="emit('changed')"
  />
  <CheckIn
    v-else-if="isOpenTo(hearing, 'check_in')"
    :hearing="hearing"
    :panel="people.panel"
    @changed="emit('changed')"
  />
  <Signatures
    v-else-if="hearing.state === 'closed' && people.minutes"
    :hearing="hearing"
    :panel="people.panel"
    :minutes="people.minutes"
    @changed="emit('changed')"
  />
</template>
