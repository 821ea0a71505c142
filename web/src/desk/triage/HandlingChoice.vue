<script setup lang="ts">
import { wayWords } from '../../case/way/words'
import KeyCap from '../../ui/KeyCap.vue'

/** 办理方式: work on site or a written answer. */
const isWritten = defineModel<boolean>({ required: true })
</script>

<template>
  <div class="handling unprinted" role="group" :aria-label="wayWords.handling">
    <p class="head">
      <strong>{{ wayWords.handling }}</strong>
      <KeyCap of="b" />
    </p>
    <div class="ways">
      <button type="button" :aria-pressed="!isWritten" @click="isWritten = false">{{ wayWords.onSite }}</button>
      <button type="button" :aria-pressed="isWritten" @click="isWritten = true">{{ wayWords.written }}</button>
    </div>
    <p v-if="isWritten" class="soft">{{ wayWords.writtenHow }}</p>
  </div>
</template>

<style scoped>
.handling {
  display: grid;
  width: 14rem;
  align-content: start;
  gap: var(--gap-2);
}
.head {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
.ways {
  display: grid;
  overflow: hidden;
  border-radius: var(--round);
  gap: 1px;
  grid-template-columns: 1fr 1fr;
}
button {
  padding: var(--gap-2);
  border: 0;
  background: var(--ground);
  color: var(--ink-soft);
  cursor: pointer;
  font: inherit;
  outline-offset: -2px;
}
[aria-pressed='true'] {
  background: var(--river-pale);
  box-shadow: inset 0 -2px var(--river);
  color: var(--river);
  font-weight: 650;
}
</style>
