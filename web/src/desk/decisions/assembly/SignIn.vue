<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { AssemblyRecord, AssemblyView } from '../../../api/types'
import DepartureTag from '../../../decisions/departures/DepartureTag.vue'
import PersonField from '../../../care/naming/PersonField.vue'
import { t } from '../../../decisions/assembly/words'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import SearchField from '../../../ui/SearchField.vue'
import type { Names } from './names'

/** 签到: members are ticked off the register, residents are found by name. Each is saved at once. */
const props = defineProps<{
  assembly: AssemblyView
  record: AssemblyRecord
  names: Names
  refresh: () => Promise<unknown>
}>()
/** A residents' meeting lists only the latest arrivals; search finds the rest. */
const MAX_ARRIVALS_SHOWN = 20
const search = ref('')
/** Changes that the server has not confirmed yet, by person id. */
const pendingPresence = reactive(new Map<string, boolean>())
const sending = useAction({ concurrent: true })

const signedInIds = computed(() => new Set(props.record.signed_in))
const filterByName = (ids: string[]) => ids.filter(personId => props.names.name(personId).includes(search.value))
const matchingMemberIds = computed(() => filterByName(props.record.members.map(member => member.person_id)))
const latestArrivalIds = computed(() => filterByName(props.record.signed_in).slice(-MAX_ARRIVALS_SHOWN).reverse())

const postSignIn = (person_id: string, present = true) =>
  api.post(url('/assemblies/{assembly_id}/sign-ins', props.assembly), { person_id, present }).finally(props.refresh)

async function setPresent(personId: string, present: boolean) {
  pendingPresence.set(personId, present)
  await sending.run(() => postSignIn(personId, present))
  pendingPresence.delete(personId)
}
</script>

<template>
  <section class="stack" :aria-label="t.signIn">
    <PersonField v-if="!record.members.length" :label="t.signInByName" :pick="({ account }) => postSignIn(account)" />
    <SearchField
      v-if="record.members.length || record.signed_in.length"
      v-model="search"
      :label="record.members.length ? t.findMember : t.findArrival"
      is-local
    />
    <ErrorMessage :error="sending.error || names.error()" />
    <ol v-if="record.members.length" class="attendees ticks">
      <li v-for="personId in matchingMemberIds" :key="personId">
        <label class="tick">
          <input
            type="checkbox"
            :checked="pendingPresence.get(personId) ?? signedInIds.has(personId)"
            :disabled="pendingPresence.has(personId)"
            @change="setPresent(personId, !signedInIds.has(personId))"
          />
          <span>
            {{ names.name(personId) }}
            <DepartureTag :departure="record.departures?.[personId]" />
            <small class="soft">{{ names.home(personId) }}</small>
          </span>
        </label>
      </li>
    </ol>
    <ol v-else class="attendees">
      <li v-for="personId in latestArrivalIds" :key="personId">
        <span>
          <strong>{{ names.name(personId) }}</strong>
          <small class="soft">{{ names.home(personId) }}</small>
        </span>
        <button
          type="button"
          class="button plain"
          :aria-label="t.takeBackNamed(names.name(personId))"
          :disabled="pendingPresence.has(personId)"
          @click="setPresent(personId, false)"
        >
          {{ t.takeBack }}
        </button>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.ticks {
  display: grid;
  gap: 0 var(--gap-4);
  grid-template-columns: repeat(auto-fill, minmax(14rem, 1fr));
}
</style>
