<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { SaveOfficeLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PublicOffice } from '../../api/types'
import { t as home } from '../../district/offices/words'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Sheet from '../../ui/Sheet.vue'
import { localized } from '../../words/words'
import { t } from './words'

/** The numbers and hours that residents see on their first page and at their doorway. */
const props = defineProps<{ community: string }>()
const { answer, refresh } = read(() => url('/offices/{code}', { code: props.community }), { isPushed: true })
const offices = computed(() => (answer.value ? [answer.value.centre, ...answer.value.grids] : []))
const edited = ref<PublicOffice | null>(null)
const sending = useAction()
const titleOf = ({ code, name }: PublicOffice): string => (code === props.community ? home.centre : localized(name))

function edit(office: PublicOffice) {
  sending.error = ''
  edited.value = { ...office }
}

const save = () =>
  sending.run(async () => {
    const { code, number, hours, location } = edited.value!
    await api.post(url('/offices/{code}', { code }), { number, hours, location })
    await refresh()
    edited.value = null
  })
</script>

<template>
  <section class="card" :aria-label="t.offices">
    <div><h3>{{ t.offices }}</h3><p class="soft">{{ t.officesHow }}</p></div>
    <ul>
      <li v-for="each in offices" :key="each.code">
        <button v-if="hasRole('clerk')" type="button" class="button plain" @click="edit(each)">{{ titleOf(each) }}</button>
        <p v-else class="label">{{ titleOf(each) }}</p>
        <p class="soft">{{ [each.number || t.noNumber, each.hours, each.location].filter(Boolean).join(' · ') }}</p>
      </li>
    </ul>
    <Sheet :model-value="!!edited" :title="edited ? titleOf(edited) : ''" @update:model-value="edited = null">
      <form v-if="edited" class="stack" @submit.prevent="save">
        <label class="field">{{ t.officeNumber }}<input v-model="edited.number" class="input" type="tel" v-bind="SaveOfficeLimits.number"></label>
        <label class="field">{{ t.officeHours }}<input v-model="edited.hours" class="input" v-bind="SaveOfficeLimits.hours" :placeholder="t.officeHoursHow"></label>
        <label class="field">{{ t.officeLocation }}<input v-model="edited.location" class="input" v-bind="SaveOfficeLimits.location"></label>
        <p class="soft">{{ t.officesHow }}</p>
        <ErrorMessage :error="sending.error" />
        <button class="button main" :disabled="sending.busy">{{ t.saveOffice }}</button>
      </form>
    </Sheet>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-2) var(--gap-4);
  grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr));
}
.plain {
  padding: 0;
}
</style>
