<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../../api/action'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { AssemblyMember, AssemblyView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { bodyOf, isUnfit, NOTHING_TYPED, readRegister, useRegistered, type Who } from './entitled'
import EntitledFields from './EntitledFields.vue'
import Register from './Register.vue'

/** Corrects the number entitled before the assembly opens, and says when the register has changed since the notice. */
const props = defineProps<{ assembly: AssemblyView; members: AssemblyMember[] }>()
const emit = defineEmits<{ changed: [] }>()

const who = computed(
  () => (props.assembly.counts.m ? 'representatives' : (props.assembly.entitled?.electorate ?? 'households')) as Who,
)
const { registered } = useRegistered(() => who.value)
const register = readRegister().answer
const typed = ref({ ...NOTHING_TYPED })
const isOpen = ref(false)
const sending = useAction()

const seats = (members: AssemblyMember[]): string =>
  members
    .map(each => each.person_id + each.seat)
    .sort()
    .join()
const hasChanged = computed(() =>
  who.value === 'representatives'
    ? !!register.value && seats(registered.value ? register.value.members : []) !== seats(props.members)
    : !!registered.value && registered.value.n !== props.assembly.entitled?.registered?.n,
)

const correct = () =>
  sending.run(async () => {
    await api.post(
      url('/assemblies/{assembly_id}/entitled', props.assembly),
      bodyOf(who.value, typed.value, registered.value),
    )
    isOpen.value = false
    emit('changed')
  })
</script>

<template>
  <p v-if="hasChanged" role="status"><strong>{{ t.registerChanged }}</strong></p>
  <form v-if="isOpen && registered !== undefined" class="stack" @submit.prevent="correct">
    <h3>{{ t.correctEntitled }}</h3>
    <Register v-if="who === 'representatives'" />
    <EntitledFields v-model="typed" :who="who" :registered="registered" />
    <ErrorMessage :error="sending.error" />
    <div class="buttons">
      <button class="button main" :disabled="sending.busy || isUnfit(who, typed, registered)">{{ t.correctEntitled }}</button>
      <button type="button" class="button plain" @click="isOpen = false">{{ t.close }}</button>
    </div>
  </form>
  <div v-else><button type="button" class="button" @click="isOpen = true">{{ t.correctEntitled }}</button></div>
</template>
