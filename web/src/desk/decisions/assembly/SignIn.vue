<script setup lang="ts">
import { computed, reactive, ref, useId } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { AssemblyRecord, AssemblyView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import PersonField from '../../naming/PersonField.vue'
import type { Names } from './names'

/** 签到: members are ticked off the register, residents are found by name. Each is saved at once. */
const props = defineProps<{
  assembly: AssemblyView
  record: AssemblyRecord
  names: Names
  refresh: () => Promise<unknown>
}>()
/** A residents' meeting shows its latest arrivals; the others are found by typing. */
const MOST_SHOWN = 20
const id = useId()
const wanted = ref('')
/** The ticks that are on their way. */
const pending = reactive(new Map<string, boolean>())
const sending = useAction({ concurrent: true })

const here = computed(() => new Set(props.record.signed_in))
const matching = (ids: string[]) => ids.filter(each => props.names.name(each).includes(wanted.value.trim()))
const members = computed(() => matching(props.record.members.map(each => each.person_id)))
const arrivals = computed(() => matching(props.record.signed_in).slice(-MOST_SHOWN).reverse())

const send = (person_id: string, present = true) =>
  api.post(url('/assemblies/{assembly_id}/sign-ins', props.assembly), { person_id, present }).finally(props.refresh)

async function tick(personId: string, present: boolean) {
  pending.set(personId, present)
  await sending.run(() => send(personId, present))
  pending.delete(personId)
}
</script>

<template>
  <section class="stack" :aria-label="t.signIn">
    <PersonField v-if="!record.members.length" :label="t.signInByName" :pick="({ account }) => send(account)" />
    <div v-if="record.members.length || record.signed_in.length" class="field">
      <label :for="id">{{ record.members.length ? t.findMember : t.findArrival }}</label>
      <input :id="id" v-model="wanted" class="input" type="search" autocomplete="off">
    </div>
    <ErrorMessage :error="sending.error || names.fault()" />
    <ol v-if="record.members.length" class="attendees ticks">
      <li v-for="each in members" :key="each">
        <label class="tick">
          <input type="checkbox" :checked="pending.get(each) ?? here.has(each)" :disabled="pending.has(each)" @change="tick(each, !here.has(each))">
          <span>{{ names.name(each) }}<small class="soft">{{ names.home(each) }}</small></span>
        </label>
      </li>
    </ol>
    <ol v-else class="attendees">
      <li v-for="each in arrivals" :key="each">
        <span><strong>{{ names.name(each) }}</strong><small class="soft">{{ names.home(each) }}</small></span>
        <button type="button" class="button plain" :aria-label="t.takeBackNamed(names.name(each))" :disabled="pending.has(each)" @click="tick(each, false)">{{ t.takeBack }}</button>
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
