<script setup lang="ts">
import { ref, useId } from 'vue'
import { attempt } from '../../api/attempt'
import { PersonSearchLimits as limits } from '../../api/lengths'
import { findElectors, revealed, type Elector, type FoundElectors } from './electors'
import { t } from './words'

/** Finds an elector by name. With a `reason`, whoever is picked comes with the full name. */
const props = defineProps<{ rollId: string; label: string; reason?: string }>()
const emit = defineEmits<{ pick: [elector: Elector] }>()
const id = useId()
const typed = ref('')
const found = ref<FoundElectors | null>(null)
const asking = attempt()

function search() {
  found.value = null
  if (typed.value.trim().length < limits.name.minlength) asking.fault = t.typeName
  else void asking.run(async () => (found.value = await findElectors(props.rollId, typed.value.trim())))
}

const pick = (elector: Elector) =>
  asking.run(async () => {
    emit('pick', props.reason ? await revealed(elector, props.reason) : elector)
    ;[typed.value, found.value] = ['', null]
  })

/** Enter also ends a word of an input method. */
function enter(event: KeyboardEvent) {
  if (event.isComposing) return
  event.preventDefault()
  search()
}
</script>

<template>
  <div class="asked">
    <label :for="id">{{ label }}</label>
    <div class="search">
      <input :id="id" v-model="typed" class="input" type="search" :maxlength="limits.name.maxlength" autocomplete="off" :placeholder="t.name" @keydown.enter="enter">
      <button type="button" class="button" :disabled="asking.busy" @click="search">{{ t.find }}</button>
    </div>
    <p v-if="asking.fault" class="fault" role="alert">{{ asking.fault }}</p>
    <p v-else-if="found && !found.items.length && !found.hasMore" role="status">{{ t.notOnRoll }}</p>
    <button v-for="each in found?.items" :key="each.account" type="button" class="button" :disabled="asking.busy" @click="pick(each)">{{ t.elector(each.name, each.home, each.bornIn) }}</button>
    <p v-if="found?.hasMore" class="soft">{{ t.moreOfName }}</p>
  </div>
</template>

<style scoped>
.search {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
</style>
