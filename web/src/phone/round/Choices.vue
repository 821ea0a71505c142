<script setup lang="ts" generic="Value extends string | number">
import { useId } from 'vue'
import { t } from '../../care/round/words'

/** One of a few, or none: a stray tap can be taken back. */
defineProps<{ values: readonly Value[]; names: Record<Value, string> }>()
const chosen = defineModel<Value | null>({ required: true })
const name = useId()
</script>

<template>
  <div>
    <label v-for="each in values" :key="each">
      <input v-model="chosen" class="unseen" type="radio" :name="name" :value="each"><span class="button">{{ names[each] }}</span>
    </label>
    <button v-if="chosen !== null" type="button" class="button plain" @click="chosen = null">{{ t.unchoose }}</button>
  </div>
</template>

<style scoped>
button {
  grid-column: 1 / -1;
  justify-self: start;
}
</style>
