<script setup lang="ts">
import { computed } from 'vue'
import type { GridView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { nameOf } from '../../words/words'
import { t } from './words'

/** 代管: appoints a colleague to cover a grid for a period, in addition to their own. */
const props = defineProps<{ grid: GridView; grids: GridView[] }>()
const emit = defineEmits<{ done: [message: string] }>()

const form = useForm({ draft: `stand-in ${props.grid.code}`, initial: { account_id: '', first_day: '', last_day: '' } })
const { values } = form

/** The regular workers of other grids. This grid's community comes first. */
const colleaguesByCommunity = computed(() => {
  const groups = new Map<string, { id: string; name: string }[]>([[props.grid.community, []]])
  for (const { code, community, in_charge: workers } of props.grids) {
    const candidates = workers
      .filter(worker => !worker.stands_in && code !== props.grid.code)
      .map(worker => ({ id: worker.account_id, name: worker.name }))
    groups.set(community, [...(groups.get(community) ?? []), ...candidates])
  }
  return [...groups].filter(([, people]) => people.length)
})

async function appointStandIn() {
  const colleague = props.grids.flatMap(each => each.in_charge).find(each => each.account_id === values.account_id)
  await form.post('/grids/cover', { ...values, grid: props.grid.code })
  emit('done', t.arranged(colleague?.name ?? '', nameOf(props.grid)))
}
</script>

<template>
  <AppForm :form="form" :action="appointStandIn" :submit-label="t.save">
    <p class="soft">{{ t.arrangeHow }}</p>
    <SelectField v-model="values.account_id" name="account_id" :label="t.who" required autofocus>
      <option value="" disabled>{{ t.choose }}</option>
      <optgroup v-for="[community, people] in colleaguesByCommunity" :key="community" :label="nameOfCode(community)">
        <option v-for="worker in people" :key="worker.id" :value="worker.id">{{ worker.name }}</option>
      </optgroup>
    </SelectField>
    <div class="days">
      <TextField v-model="values.first_day" name="first_day" :label="t.first" type="date" required />
      <TextField
        v-model="values.last_day"
        name="last_day"
        :label="t.last"
        type="date"
        :min="values.first_day"
        required
      />
    </div>
  </AppForm>
</template>

<style scoped>
.days {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: 1fr 1fr;
}
</style>
