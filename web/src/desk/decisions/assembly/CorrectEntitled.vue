<script setup lang="ts">
import { computed, ref } from 'vue'
import { url } from '../../../api/routes'
import type { AssemblyMember, AssemblyView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import {
  electorateBody,
  hasTooFewRepresentatives,
  EMPTY_MANUAL_COUNTS,
  readRegister,
  useRegisteredCounts,
  type Electorate,
} from './entitled'
import EntitledFields from './EntitledFields.vue'
import RepresentativeList from './RepresentativeList.vue'

/** Corrects the number of eligible voters before an assembly opens. Warns if the register has changed since the notice. */
const props = defineProps<{ assembly: AssemblyView; members: AssemblyMember[] }>()
const emit = defineEmits<{ changed: [] }>()

/** Only a representative assembly has a number of members, `counts.m`. */
const electorate = computed(
  () =>
    (props.assembly.counts.m ? 'representatives' : (props.assembly.entitled?.electorate ?? 'households')) as Electorate,
)
const { registered: registeredCounts } = useRegisteredCounts(() => electorate.value)
const register = readRegister().data
const form = useForm({
  draft: `assembly-entitled ${props.assembly.assembly_id}`,
  initial: { manual: EMPTY_MANUAL_COUNTS },
})
const { values } = form
const isEditing = ref(false)

/** Return a string that is equal for lists with the same people in the same seats. */
const membershipKey = (members: AssemblyMember[]): string =>
  members
    .map(member => member.person_id + member.seat)
    .sort()
    .join()
const hasRegisterChanged = computed(() => {
  if (electorate.value !== 'representatives')
    return !!registeredCounts.value && registeredCounts.value.n !== props.assembly.entitled?.registered?.n
  if (!register.value) return false
  const currentMembers = registeredCounts.value ? register.value.members : []
  return membershipKey(currentMembers) !== membershipKey(props.members)
})

async function save() {
  const body = electorateBody(electorate.value, values.manual, registeredCounts.value)
  await form.post(url('/assemblies/{assembly_id}/entitled', props.assembly), body)
  isEditing.value = false
  emit('changed')
}
</script>

<template>
  <p v-if="hasRegisterChanged" role="status">
    <strong>{{ t.registerChanged }}</strong>
  </p>
  <AppForm
    v-if="isEditing && registeredCounts !== undefined"
    :form="form"
    :action="save"
    :submit-label="t.correctEntitled"
    :disabled="hasTooFewRepresentatives(electorate, values.manual, registeredCounts)"
    secondary
    @cancel="isEditing = false"
  >
    <h3>{{ t.correctEntitled }}</h3>
    <RepresentativeList v-if="electorate === 'representatives'" />
    <EntitledFields v-model="values.manual" :electorate="electorate" :registered="registeredCounts" />
  </AppForm>
  <div v-else>
    <button type="button" class="button" @click="isEditing = true">{{ t.correctEntitled }}</button>
  </div>
</template>
