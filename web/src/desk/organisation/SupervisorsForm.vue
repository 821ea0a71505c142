<script setup lang="ts">
import { computed } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { FoundElector } from '../../api/types'
import ElectorPicker from '../../decisions/electors/ElectorPicker.vue'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import { formatFullDate } from '../../time/format'
import { t } from './words'

/** Records the members of a supervisory committee and the assembly that chose them. */
const { community } = defineProps<{ community: string }>()
const emit = defineEmits<{ done: [] }>()

const FEWEST = 3
const MOST = 9
const MAX_ASSEMBLIES = 100
const assembliesQuery = useListQuery(url('/assemblies', { community }), MAX_ASSEMBLIES)
const assemblies = computed(() =>
  assembliesQuery.data.value?.items
    .filter(({ state }) => ['closed', 'published', 'certified'].includes(state))
    .map(each => ({ value: each.assembly_id, label: `${each.title} · ${formatFullDate(each.held_at)}` })),
)
const form = useForm({
  draft: `supervisors ${community}`,
  tabOnly: true,
  initial: { assembly_id: '', members: [] as Pick<FoundElector, 'person_id' | 'name'>[] },
})
const { values } = form
const memberIds = computed(() => values.members.map(each => each.person_id))
const add = ({ person_id, name }: FoundElector) => values.members.push({ person_id, name })

async function save() {
  await form.post(url('/assemblies/{assembly_id}/supervisors', values), { members: memberIds.value })
  emit('done')
}
</script>

<template>
  <p v-if="assemblies?.length === 0">{{ t.committees.noAssembly }}</p>
  <AppForm v-else :form="form" :action="save" :submit-label="t.save" :disabled="memberIds.length < FEWEST">
    <SelectField
      v-model="values.assembly_id"
      name="assembly_id"
      :label="t.committees.assembly"
      :options="assemblies"
      required
    >
      <option value="" disabled>{{ t.choose }}</option>
    </SelectField>
    <p class="soft">{{ t.committees.membersHow(FEWEST, MOST) }}</p>
    <ol v-if="memberIds.length" class="rows">
      <li v-for="({ person_id, name }, index) in values.members" :key="person_id" class="wrap apart">
        <span>{{ name }}</span>
        <button
          type="button"
          class="button plain"
          :aria-label="`${t.committees.remove} ${name}`"
          @click="values.members.splice(index, 1)"
        >
          {{ t.committees.remove }}
        </button>
      </li>
    </ol>
    <ElectorPicker
      v-if="memberIds.length < MOST"
      :community="community"
      :label="t.committees.addMember"
      :exclude="memberIds"
      @picked="add"
    />
  </AppForm>
</template>
