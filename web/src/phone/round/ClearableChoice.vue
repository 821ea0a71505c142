<script setup lang="ts" generic="Value extends string | number">
import { useId } from 'vue'
import { t } from '../../care/round/words'

/** Radio buttons whose selection can be cleared, to undo a stray tap. */
defineProps<{ values: readonly Value[]; labels: Record<Value, string> }>()
const selected = defineModel<Value | null>({ required: true })
const groupName = useId()
</script>

<template>
  <div>
    <label v-for="value in values" :key="value">
      <input v-model="selected" class="unseen" type="radio" :name="groupName" :value="value" />
      <span class="button">{{ labels[value] }}</span>
    </label>
    <button v-if="selected !== null" type="button" class="button plain" @click="selected = null">
      {{ t.unchoose }}
    </button>
  </div>
</template>

<style scoped>
button {
  grid-column: 1 / -1;
  justify-self: start;
}
</style>
