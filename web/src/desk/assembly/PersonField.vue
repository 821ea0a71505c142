<script setup lang="ts">
import { ref, useId } from 'vue'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { PersonSearchLimits as limits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { PersonView } from '../../api/types'
import { nameOf } from '../../words/words'
import { t } from './words'

/** Finds a resident of the community by name, and does something with the one who is picked. */
const props = defineProps<{ label: string; pick: (personId: string) => Promise<unknown> }>()
const MOST_FOUND = 12
const id = useId()
const typed = ref('')
const found = ref<{ id: string; text: string }[] | null>(null)
const hasMore = ref(false)
const input = ref<HTMLInputElement>()
const asking = attempt()

async function described({ person_id, name, household, born_in }: PersonView) {
  const { items } = await api.get(url('/homes', { place: household! }))
  return { id: person_id, text: t.person(name, nameOf(items.find(({ code }) => code === household)), born_in) }
}

const search = () =>
  asking.run(async () => {
    const name = typed.value.trim()
    found.value = null
    if (name.length < limits.name.minlength) throw new Error(t.typeName)
    const people = (await api.post('/people/search', { body: { name } })).items.filter(each => each.household)
    hasMore.value = people.length > MOST_FOUND
    found.value = await Promise.all(people.slice(0, MOST_FOUND).map(described))
  })

const choose = (personId: string) =>
  asking.run(async () => {
    await props.pick(personId)
    ;[typed.value, found.value] = ['', null]
    input.value?.focus()
  })

/** Enter also ends a word of an input method. */
function enter(event: KeyboardEvent) {
  if (event.isComposing) return
  event.preventDefault()
  void search()
}
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <div class="search">
      <input :id="id" ref="input" v-model="typed" class="input" type="search" :maxlength="limits.name.maxlength" autocomplete="off" :readonly="asking.busy" @keydown.enter="enter">
      <button type="button" class="button" :disabled="asking.busy" @click="search">{{ t.find }}</button>
    </div>
    <p v-if="asking.fault" class="fault" role="alert">{{ asking.fault }}</p>
    <p v-else-if="found && !found.length" role="status">{{ t.notFound }}</p>
    <button v-for="each in found" :key="each.id" type="button" class="button" :disabled="asking.busy" @click="choose(each.id)">{{ each.text }}</button>
    <p v-if="found && hasMore" class="soft">{{ t.moreOfName }}</p>
  </div>
</template>

<style scoped>
.search {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
</style>
