<script setup lang="ts">
import { computed, ref } from 'vue'
import { preloadComponent } from '../../lib/preload'
import { matchesAddress } from '../../place/address'
import { readHomes } from '../../place/offlineLedger'
import Sheet from '../../ui/Sheet.vue'
import { nameOf, words } from '../../words/words'
import { t } from './words'

/** Picks one of the user's households, also offline. `noneLabel` adds an option for no household. */
const props = defineProps<{ noneLabel?: string; label?: string }>()
const household = defineModel<string | null>({ required: true })

const Finder = preloadComponent(() => import('../../ui/Finder.vue'))
const homesQuery = readHomes()
const isChoosing = ref(false)
const selectedHome = computed(() => homesQuery.data.value?.items.find(({ code }) => code === household.value))
const options = computed(() => [
  ...(props.noneLabel ? [{ key: '', name: props.noneLabel, hint: '' }] : []),
  ...(homesQuery.data.value?.items ?? []).map(each => ({ key: each.code, name: nameOf(each), hint: '' })),
])

function choose({ key }: { key: string }) {
  household.value = key || null
  isChoosing.value = false
}
</script>

<template>
  <div v-if="homesQuery.data.value?.items.length" class="field">
    <p class="label">{{ label ?? t.home }}</p>
    <button type="button" class="button" @click="isChoosing = true">{{ nameOf(selectedHome) || t.chooseHome }}</button>
    <Sheet v-model="isChoosing" :title="t.chooseHome">
      <Finder
        :items="options"
        :label="words.search"
        :way="{ finds: matchesAddress, hint: t.findHomeHow }"
        @chosen="choose"
      />
    </Sheet>
  </div>
  <p v-else-if="homesQuery.data.value || homesQuery.error.value" class="card" role="status">
    {{ homesQuery.data.value ? t.noHomes : t.homesLater }}
  </p>
  <div v-else class="field">
    <p class="label">{{ label ?? t.home }}</p>
    <p class="soft">{{ words.loading }}</p>
  </div>
</template>

<style scoped>
.field > .button {
  justify-content: space-between;
  width: 100%;
  font-weight: 400;
}
.field > .button::after {
  content: '›';
}
</style>
