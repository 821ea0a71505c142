<script setup lang="ts">
import { ref, useId } from 'vue'
import { useAction } from '../../api/action'
import { PersonSearchLimits as limits } from '../../api/lengths'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { findResidents, type Resident } from './residents'
import { nameAndAddress } from './typed'
import { t } from './words'

/** Finds a resident by name and address, and does something with the one who is picked. */
const props = defineProps<{
  label: string
  pick: (resident: Resident) => unknown
  /** Who can be picked, and what is said if none of those found can. */
  only?: { fits: (resident: Resident) => Promise<boolean>; otherwise: string }
  /** Unmasks those who can be picked. */
  reveal?: (resident: Resident) => Promise<Resident>
  /** For somebody who does not live here, and so has a name but no address. */
  outsider?: { label: (name: string) => string; pick: (name: string) => unknown }
}>()
const MANY = 6
const id = useId()
const typed = ref('')
const found = ref<{ items: Resident[]; hasMore: boolean; nobody: string; nameAlone: string } | null>(null)
const input = ref<HTMLInputElement>()
const asking = useAction()

const search = () =>
  asking.run(async () => {
    const { name, address } = nameAndAddress(typed.value)
    found.value = null
    if (name.length < limits.name.minlength) throw new Error(t.typeName)
    const { items, hasMore } = await findResidents(typed.value)
    const fits = await Promise.all(items.map(async each => (await props.only?.fits(each)) ?? true))
    const nobody = items.length && props.only ? props.only.otherwise : t.notFound
    const offered = items.filter((_, at) => fits[at])
    const shown = props.reveal ? await Promise.all(offered.map(props.reveal)) : offered
    found.value = { items: shown, hasMore, nobody, nameAlone: address ? '' : name }
  })

const choose = (action: () => unknown) =>
  asking.run(async () => {
    await action()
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
      <input :id="id" ref="input" v-model="typed" class="input" type="search" :maxlength="limits.name.maxlength" autocomplete="off" :placeholder="t.how" :readonly="asking.busy" @keydown.enter="enter">
      <button type="button" class="button" :disabled="asking.busy" @click="search">{{ t.find }}</button>
    </div>
    <ErrorMessage :error="asking.error" />
    <template v-if="found">
      <p v-if="found.hasMore || found.items.length > MANY" role="status">{{ found.hasMore ? t.more : '' }} {{ t.narrow }}</p>
      <p v-else-if="!found.items.length" role="status">{{ found.nobody }}</p>
      <button v-for="each in found.items" :key="each.account" type="button" class="button" :disabled="asking.busy" @click="choose(() => pick(each))">{{ t.person(each.name, each.home, each.bornIn) }}</button>
      <button v-if="outsider && found.nameAlone" type="button" class="button" @click="choose(() => outsider!.pick(found!.nameAlone))">{{ outsider.label(found.nameAlone) }}</button>
    </template>
  </div>
</template>

<style scoped>
.search {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
</style>
