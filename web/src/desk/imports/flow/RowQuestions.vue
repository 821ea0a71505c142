<script setup lang="ts">
import { t } from './words'

/** Asks one question about several rows. The model has the rows that are ticked. */
defineProps<{ title: string; hint: string; questions: { row: number; label: string }[]; disabled: boolean }>()
const presentRows = defineModel<number[]>({ required: true })
</script>

<template>
  <fieldset v-if="questions.length" :disabled="disabled">
    <legend>{{ title }}</legend>
    <p class="soft">{{ hint }}</p>
    <button
      v-if="questions.length > 2"
      type="button"
      class="button"
      @click="presentRows = questions.map(({ row }) => row)"
    >
      {{ t.tickAll }}
    </button>
    <div class="rows">
      <label v-for="each in questions" :key="each.row" class="tick">
        <input v-model="presentRows" type="checkbox" :value="each.row" />
        <span>{{ each.label }}</span>
      </label>
    </div>
  </fieldset>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  padding: 0;
  font-weight: 650;
}
.rows {
  display: grid;
  max-height: 20rem;
  overflow: auto;
}
</style>
