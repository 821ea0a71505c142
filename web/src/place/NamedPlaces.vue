<script setup lang="ts">
import { ref } from 'vue'
import type { PlaceView } from '../api/types'
import { preloadComponent } from '../lib/preload'
import Sheet from '../ui/Sheet.vue'
import { nameOf } from '../words/words'
import { t } from './words'

/** Offers the places that a report names: a few as buttons, a whole estate as a list. */
const props = defineProps<{ among: PlaceView[] }>()
const emit = defineEmits<{ chosen: [place: PlaceView] }>()

const MAX_BUTTONS = 3
const PlaceFinder = preloadComponent(() => import('./PlaceFinder.vue'))
const isOpen = ref(false)

function choose({ key }: { key: string }) {
  isOpen.value = false
  emit(
    'chosen',
    props.among.find(({ code }) => code === key)!,
  )
}
</script>

<template>
  <div class="wrap named">
    <p aria-live="polite">{{ t.named }}</p>
    <template v-if="among.length > MAX_BUTTONS">
      <button type="button" class="button" aria-haspopup="dialog" @click="isOpen = true">{{ t.which }}</button>
      <Sheet v-model="isOpen" :title="t.which"><PlaceFinder :among="among" @chosen="choose" /></Sheet>
    </template>
    <template v-else>
      <button v-for="each in among" :key="each.code" type="button" class="button" @click="emit('chosen', each)">
        {{ t.use(nameOf(each)) }}
      </button>
    </template>
  </div>
</template>
