<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonView, RegisterPerson } from '../../api/types'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import HomeField from './HomeField.vue'
import { t } from './words'

/** Somebody lives elsewhere from a day on: in another home of this community, or outside the district. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ done: [what: string]; cancel: [] }>()

const leaves = ref(false)
const household = ref('')
const relation = ref<RegisterPerson['relation']>('other')
const on = ref('')
const sending = useAction()

async function move() {
  if (!leaves.value && !household.value) return void (sending.error = t.chooseHome)
  await sending.run(async () => {
    const home = leaves.value ? {} : { household: household.value, relation: relation.value }
    await api.post(url('/people/{person_id}/residence', props.person), { ...home, on: on.value })
    emit('done', t.moved)
  })
}
</script>

<template>
  <form @submit.prevent="move">
    <h3>{{ t.moveOut }}</h3>
    <label class="tick"><input v-model="leaves" type="checkbox">{{ t.leaves }}</label>
    <template v-if="!leaves">
      <HomeField v-model="household" />
      <div class="field">
        <label for="new-relation">{{ t.fields.relation }}</label>
        <select id="new-relation" v-model="relation" class="input"><option v-for="(name, value) in t.relations" :key="value" :value="value">{{ name }}</option></select>
      </div>
    </template>
    <div class="field"><label for="on">{{ t.movesOn }}</label><input id="on" v-model="on" class="input" type="date" required></div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
    <button type="button" class="button plain" @click="emit('cancel')">{{ t.cancel }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
</style>
