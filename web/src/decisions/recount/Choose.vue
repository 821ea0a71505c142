<script setup lang="ts">
import { ref } from 'vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** What to count: a file of this device, or a vote of this district. */
defineProps<{ fault: string }>()
const emit = defineEmits<{ file: [file: File]; address: [address: string] }>()
const address = ref('')

function choose({ target }: Event) {
  const [file] = (target as HTMLInputElement).files ?? []
  if (file) emit('file', file)
}
</script>

<template>
  <div class="choose">
    <h1>{{ t.title }}</h1>
    <p>{{ t.how }}</p>
    <ErrorMessage :error="fault" />
    <label class="file"><input class="unseen" type="file" accept=".json,application/json" @change="choose"><span class="button main">{{ t.chooseFile }}</span></label>
    <form class="field" @submit.prevent="emit('address', address)">
      <label for="address">{{ t.orAddress }}</label>
      <input id="address" v-model="address" class="input" autocapitalize="off" autocomplete="off" spellcheck="false" required>
      <button class="button">{{ t.fetch }}</button>
    </form>
  </div>
</template>

<style scoped>
.choose {
  display: grid;
  gap: var(--gap-4);
  max-width: 32rem;
  margin: 0 auto;
}
.file .button {
  width: 100%;
}
.field {
  margin-top: var(--gap-4);
}
</style>
