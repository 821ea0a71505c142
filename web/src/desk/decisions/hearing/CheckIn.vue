<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView } from '../../../api/types'
import DepartureTag from '../../../decisions/departures/DepartureTag.vue'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import SearchField from '../../../ui/SearchField.vue'
import type { Participant } from './participants'
import { t } from './words'

/** Checks in (签到) panel members. Once the hearing is open, it lists only latecomers. */
const props = defineProps<{ hearing: HearingView; panel: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()
const search = ref('')
const sending = useAction({ concurrent: true })
const listedMembers = computed(() => props.panel.filter(({ present }) => !present || props.hearing.state !== 'open'))
const matches = computed(() => listedMembers.value.filter(({ name }) => name.includes(search.value.trim())))

const toggleCheckIn = ({ registration_id, present }: Participant) =>
  sending.run(async () => {
    if (present) await api.post(url('/hearings/{hearing_id}/check-ins/withdrawal', props.hearing), { registration_id })
    else await api.post(url('/hearings/{hearing_id}/check-ins', props.hearing), { registration_id })
    emit('changed')
  })
</script>

<template>
  <section v-if="listedMembers.length" class="participants" :aria-label="t.checkIn">
    <h3>{{ hearing.state === 'open' ? t.late : t.present(hearing.present, hearing.panel) }}</h3>
    <SearchField v-model="search" :label="t.findName" is-local />
    <ErrorMessage :error="sending.error" />
    <p v-if="!matches.length" role="status">{{ t.notOnPanel }}</p>
    <ul>
      <li v-for="person in matches" :key="person.registration_id">
        <span>
          {{ person.name }}
          <DepartureTag :departure="person.departure" />
          <span class="soft">{{ t.seat(person.seat!) }} {{ person.mark }}</span>
        </span>
        <strong v-if="person.present">{{ t.isHere }}</strong>
        <button
          type="button"
          class="button"
          :class="{ plain: person.present }"
          :aria-label="`${person.name} ${person.present ? t.undo : t.checkIn}`"
          @click="toggleCheckIn(person)"
        >
          {{ person.present ? t.undo : t.checkIn }}
        </button>
      </li>
    </ul>
  </section>
</template>
