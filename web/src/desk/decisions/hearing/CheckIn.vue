<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView } from '../../../api/types'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import SearchField from '../../../ui/SearchField.vue'
import type { Participant } from './participants'
import { t } from './words'

/** 签到: the panel by name. Once the hearing is open, only those who are late are left. */
const props = defineProps<{ hearing: HearingView; panel: Participant[] }>()
const emit = defineEmits<{ changed: [] }>()
const search = ref('')
const sending = useAction({ concurrent: true })
const expected = computed(() => props.panel.filter(({ present }) => !present || props.hearing.state !== 'open'))
const shown = computed(() => expected.value.filter(({ name }) => name.includes(search.value.trim())))

const toggle = ({ registration_id, present }: Participant) =>
  sending.run(async () => {
    if (present) await api.post(url('/hearings/{hearing_id}/check-ins/withdrawal', props.hearing), { registration_id })
    else await api.post(url('/hearings/{hearing_id}/check-ins', props.hearing), { registration_id })
    emit('changed')
  })
</script>

<template>
  <section v-if="expected.length" class="participants" :aria-label="t.checkIn">
    <h3>{{ hearing.state === 'open' ? t.late : t.present(hearing.present, hearing.panel) }}</h3>
    <SearchField v-model="search" :label="t.findName" is-local />
    <ErrorMessage :error="sending.error" />
    <p v-if="!shown.length" role="status">{{ t.notOnPanel }}</p>
    <ul>
      <li v-for="each in shown" :key="each.registration_id">
        <span>{{ each.name }} <span class="soft">{{ t.seat(each.seat!) }} {{ each.mark }}</span></span>
        <strong v-if="each.present">{{ t.isHere }}</strong>
        <button type="button" class="button" :class="{ plain: each.present }" :aria-label="`${each.name} ${each.present ? t.undo : t.checkIn}`" @click="toggle(each)">{{ each.present ? t.undo : t.checkIn }}</button>
      </li>
    </ul>
  </section>
</template>
